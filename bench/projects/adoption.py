"""A project whose host gets hot fixes and additions, and what `plumb adopt` makes of them."""

import re
import shlex
from dataclasses import dataclass, field
from pathlib import Path

import tomllib
from checkout import BadList, Project, texts
from equal_hosts import PREPARE, SMALL  # type: ignore
from observe import Host
from trial import DATA, short_name
from workplace import Run, Workplace

from lab import LabError  # type: ignore

IN_SYNC, BY_HAND, REFUSED, WRONG = "in sync", "by hand", "refused", "WRONG"
KEPT = (IN_SYNC, BY_HAND)
FILES = 'for file; do stat -c "%N %U %G %a" "$file" && sha256sum <"$file"; done 2>&1 || :'
# A project that runs passwd in each apply renews that backup.
TREE = "find /etc /usr/local /srv /root/.ssh /var/spool/cron -type f ! -name shadow- -exec stat -c '%U:%G:%a %n' {} + -exec sha256sum {} +"
HASHES = r"grep -o '\$[^:]*' /etc/shadow || :"


@dataclass(frozen=True)
class Entry:
    """An entry of adoptions.toml. README.md explains the fields."""

    project: str
    kind: str
    name: str
    things: list[str]
    script: str
    state: str = ""
    secret: str = ""
    also: str = ""
    by_hand: list[str] = field(default_factory=list)

    def __str__(self) -> str:
        return f"{self.project}.{self.kind}.{self.name}"

    def is_named_in(self, text: str) -> bool:
        return any(thing.strip("*") in text for thing in self.things)

    def look(self, host: Host) -> str:
        return host.run(FILES, *(thing for thing in self.things if thing.startswith("/"))) + host.run(f"{{ {self.state or ':'}; }} 2>&1 || :")


@dataclass(frozen=True)
class Verdict:
    word: str
    reason: str = ""


def read_entries(file: Path) -> list[Entry]:
    try:
        return [Entry(project, kind, name, **entry) for project, kinds in tomllib.loads(file.read_text()).items()
                for kind, entries in kinds.items() for name, entry in entries.items()]
    except (OSError, TypeError, tomllib.TOMLDecodeError) as error:
        raise BadList(f"{file} is no list of hot fixes (see README.md): {error}") from error


def answers(output: str, word: str) -> list[tuple[str, str]]:
    """Returns each thing that is adopted or refused, with the lines below it."""
    return re.findall(rf"(?m)^{word} +(.*)\n((?:    .*\n)*)", output)


class Adoption:
    def __init__(self, project: Project, entries: list[Entry], source: Path, host: Host, program: Path, runtime: Path, lists: Path) -> None:
        self.project, self.entries, self.host, self.lists = project, entries, host, lists
        self.place = Workplace(project, source, "project", host, program, runtime)
        self.place.protect()
        self.verdicts: dict[str, Verdict] = {}
        self.faults: list[str] = []
        self.fixed: dict[str, str] = {}

    def run(self, ask_ansible: bool) -> None:
        self._new_host()
        if (first := self.place.apply("first")).status:
            raise LabError(f"{self.project.name} does not work on the lab: {first}")
        self._fix()
        before = self._tree()
        output = self._adopt()
        self._expect_only("adopt", before, [])
        self._judge(output)
        self._follow_advice(output)
        self._compare("the next apply", self.place.apply("next"))
        self._expect_only("the next apply", before, [entry for entry in self.entries if self.verdicts[str(entry)].word not in KEPT])
        # The same name and address, so that the files can have the same bytes. A clone has only what is committed.
        self._new_host()
        self._compare("a new host", self.place.plumb("new", "apply", self.project.playbook, within=self.place.clone()))
        if ask_ansible and self.place.settings.get("ansible"):
            self._new_host()
            self._compare("Ansible's new host", self.place.ansible("ansible", self.host))

    def _new_host(self) -> None:
        self.place.stop_warm()
        self.host.lab.reset(self.host.name)
        self.host.run(f"{SMALL} && {PREPARE}", stdin=self.lists)
        self.host.run(f"set -e\n{self.project.prepare}")
        if (prepare := DATA / short_name(self.project) / "prepare.sh").exists():
            for script in (DATA / "peer.sh", prepare):
                self.host.run(script.read_text())

    def _fix(self) -> None:
        for entry in self.entries:
            before = entry.look(self.host)
            self.host.run(f"set -e\n{entry.script}")
            self.fixed[str(entry)] = entry.look(self.host)
            if self.fixed[str(entry)] == before:
                raise BadList(f"The script of {entry} changes nothing.")

    def _adopt(self) -> str:
        """Adopts all drift, and then by their names the entries that have got no answer."""
        output = self._adopt_once("adopt")
        answered = "\n".join(thing for thing, _ in answers(output, "(?:adopted|refused)"))
        names = [thing for entry in self.entries if not entry.is_named_in(answered) for thing in entry.things]
        output += self._adopt_once("adopt-named", *names) if names else ""
        # A private file needs its whole path, and only the answer to that counts.
        refusal = re.compile(r"(?m)^refused +.*\n    Other users cannot read (.*), so it may have secrets.*\n")
        private = refusal.findall(output)
        return refusal.sub("", output) + (self._adopt_once("adopt-private", *private) if private else "")

    def _adopt_once(self, label: str, *things: str) -> str:
        run = self.place.adopt(label, *things)
        if run.status != (6 if answers(run.output, "refused") else 0):
            self.faults.append(f"{run} ({shlex.join(things)})")
        with (self.place.top / self.project.playbook).open("a") as playbook:
            playbook.writelines(f"{line}\n" for line in re.findall(r"(?m)^- import_playbook: .*", run.output))
        self.place.commit()
        return run.output

    def _judge(self, output: str) -> None:
        check = self.place.check("check", "--undeclared", "--diff")
        if check.status not in (0, 2):
            self.faults.append(str(check))
        written = "".join(texts(self.place.top).values()) + output
        if any(digest in written for digest in self.host.run(HASHES).split()):
            self.faults.append("a password hash is written or printed")
        self.faults += [f"adopt refuses what nobody has changed: {thing}" for thing, _ in answers(output, "refused")
                        if not any(entry.is_named_in(thing) or thing == entry.also for entry in self.entries)]
        for entry in self.entries:
            self.verdicts[str(entry)] = Verdict(WRONG, "its secret is written or printed") if entry.secret and entry.secret in written else self._verdict(entry, output, check)

    def _verdict(self, entry: Entry, output: str, check: Run) -> Verdict:
        if reasons := " ".join(" ".join(text.split()) for thing, text in answers(output, "refused") if entry.is_named_in(thing)):
            has_place = any((self.place.top / file).is_file() for file in re.findall(r"([\w./-]+):\d+", reasons))
            return Verdict(REFUSED, reasons) if has_place else Verdict(WRONG, f"refused without a place: {reasons}")
        if not any(entry.is_named_in(thing) for thing, _ in answers(output, "adopted")):
            return Verdict(WRONG, "neither adopted nor refused")
        return Verdict(WRONG, "a check still names it") if entry.is_named_in(check.output) else Verdict(IN_SYNC)

    def _follow_advice(self, output: str) -> None:
        for entry in self.entries:
            if entry.by_hand and (verdict := self.verdicts[str(entry)]).word == REFUSED:
                name, old, new = entry.by_hand
                file = self.place.top / name
                file.write_text(file.read_text().replace(old, new))
                self.verdicts[str(entry)] = Verdict(BY_HAND, verdict.reason) if f"{name}:" in output else Verdict(WRONG, f"no refusal names {name}")
        self.place.commit()

    def _compare(self, what: str, run: Run) -> None:
        if run.status:
            self.faults.append(str(run))
        for entry in self.entries:
            if self.verdicts[str(entry)].word in KEPT and (found := entry.look(self.host)) != self.fixed[str(entry)]:
                self.verdicts[str(entry)] = Verdict(WRONG, f"{what} has {found!r}, not {self.fixed[str(entry)]!r}")

    def _tree(self) -> set[str]:
        return set(self.host.run(TREE).splitlines())

    def _expect_only(self, what: str, before: set[str], reverted: list[Entry]) -> None:
        """An edit of a shared source could change a file that nobody has touched."""
        changed = {line.split(None, 1)[1] for line in before ^ self._tree()}
        # An entry with a script for its state does not name its files.
        if not any(entry.state for entry in reverted) and (others := changed - {thing for entry in reverted for thing in entry.things}):
            self.faults.append(f"{what} changes {', '.join(sorted(others))}")
