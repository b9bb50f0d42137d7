"""Runs one plumb, and records what users can observe as named values."""

import json
import shlex
import subprocess
import sys
from collections import Counter
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "lib"))
from lab import Lab, chosen_name  # type: ignore

LAB = Lab(chosen_name("upgrade"))
HERE = Path(__file__).resolve().parent
TOP = HERE.parents[2]
SNAPSHOT = (HERE / "snapshot.sh").read_text()
FIXED_COMMITS = dict.fromkeys(["GIT_AUTHOR_DATE", "GIT_COMMITTER_DATE"], "2026-01-01T00:00:00Z")
# The control machine is a host too, and must not remember the other program's runs.
OWN_STATE = ["unshare", "--mount", "sh", "-ec", 'mkdir -p state /var/lib/plumb; mount --bind state /var/lib/plumb; exec "$@"', "sh"]


class Recording:
    def __init__(self, part: str, plumb: Path, release: Path, project: Path) -> None:
        self.part, self.plumb, self.release, self.project = part, plumb, release, project
        self.status = LAB.status()
        self.facts: dict[str, str] = {}
        self.step = 0
        self.home = project / "home"
        self.home.mkdir()

    def write(self, name: str, text: str) -> None:
        file = self.project / name
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text)

    def run(self, line: str, *, works: bool = True, released: bool = False, expects: int | None = None) -> None:
        """Runs a command line of plumb, in which LAB is the lab's inventory. With `released`, both sides use the release.

        `expects` is the status of this build where the release is wrong, so that a comparison would not notice the same fault.
        """
        plumb = self.release / "plumb" if released else self.plumb
        self.step += 1
        words = [self.status["inventory"] if word == "LAB" else word for word in shlex.split(line)]
        name = f"{self.part} {self.step} {words[0]}"
        report = self.project / f"report-{self.step}.json"
        if words[0] in ("apply", "check", "plan", "run"):
            words += ["--report", f"json={report}"]
        done = subprocess.run([*OWN_STATE, plumb, *words], cwd=self.project, env=LAB.environment | FIXED_COMMITS | {"HOME": str(self.home)},
                              stdin=subprocess.DEVNULL, capture_output=True, text=True, errors="replace", check=False)
        # Two equal failures would compare nothing.
        if works and done.returncode not in (0, 2) and plumb.parent == self.release:
            sys.exit(f"{name} fails with the release:\n{done.stdout[-3000:]}{done.stderr[-3000:]}")
        if expects not in (None, done.returncode) and plumb.parent != self.release:
            sys.exit(f"{name} ends with {done.returncode}, not {expects}:\n{done.stdout[-3000:]}{done.stderr[-3000:]}")
        self.facts[f"{name} status"] = str(done.returncode)
        if report.exists():
            self.add_report(name, json.loads(report.read_text()))

    def add_report(self, name: str, report: dict) -> None:
        seen: Counter[str] = Counter()
        previous: dict[str, str] = {}
        for task in report.pop("tasks"):
            key = f"{task['host']} {task['module']} {Path(task['at'] or '').name}"
            seen[key] += 1
            self.facts[f"{name} {key} #{seen[key]}"] = f"after {previous.get(task['host'])}"
            self.add(f"{name} {key} #{seen[key]}", task)
            previous[task["host"]] = key
        self.add(name, report)

    def add(self, name: str, value: object) -> None:
        if isinstance(value, list):
            value = {"length": len(value), **{str(index): item for index, item in enumerate(value)}}
        if isinstance(value, dict):
            for key, item in value.items():
                self.add(f"{name} > {key}", item)
        else:
            self.facts[name] = json.dumps(value)

    def snapshot(self, *hosts: str) -> None:
        """Records hosts without plumb; localhost is the home directory of the runs."""
        for host in hosts:
            if host == "localhost":
                text = subprocess.run(["sh", "-c", SNAPSHOT, "sh", "."], cwd=self.home, capture_output=True, text=True, check=True).stdout
            else:
                text = LAB.output(host, "sh -s", stdin=SNAPSHOT)
            for line in text.splitlines():
                name, _, value = line.partition("\t")
                self.facts[f"{self.part} {self.step} {host} {name}"] = value
