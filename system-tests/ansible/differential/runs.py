"""Runs the generated tasks of a module in copies of this machine, and reads what they did."""

import functools
import hashlib
import json
import os
import re
import shutil
import subprocess
from pathlib import Path

import generate  # type: ignore

HERE = Path(__file__).resolve().parent
LIB = HERE.parents[1] / "lib"
GENERATED = HERE.parents[2] / "src/test/resources/generated"
PACKAGES = "cron rsync python3-lxml python3-passlib bzip2"
# plumb runs the playbook as Ansible content, and as its own language after `plumb convert`.
FORMS = {"unchanged": "--ansible", "converted": ""}


def digest(text: str) -> str:
    return hashlib.sha256(text.encode()).hexdigest()[:12]


@functools.cache
def ansible_version() -> str:
    return subprocess.check_output(["ansible-playbook", "--version"], stdin=subprocess.DEVNULL, text=True).splitlines()[0]


def software(work: Path) -> Path:
    """Returns a tar file with the packages and repositories that tasks need; the first call downloads them."""
    script = f"apt-get update -qq && apt-get install -qq {PACKAGES} >/dev/null && . {GENERATED}/software.sh; apt-get clean; rm -f /var/lib/apt/lists/*_*"
    saved = work / f"software-{digest((GENERATED / 'software.sh').read_text() + PACKAGES)}.tar"
    if not saved.exists():
        (work / "software").mkdir(parents=True, exist_ok=True)
        part = saved.with_suffix(f".{os.getpid()}")
        environment = os.environ | {"PEER_NETWORK": "yes", "PEER_SAVE": str(part), "DEBIAN_FRONTEND": "noninteractive"}
        subprocess.run([LIB / "throwaway", work / "software", "sh", "-ec", script], env=environment, check=True)
        part.rename(saved)
    return saved


class Runs:
    """The cases of one module and seed. A tool is "ansible", "preview" for Ansible's check, or one of the FORMS."""

    def __init__(self, module: str, seed: int, count: int, work: Path) -> None:
        self.module, self.work, self.cases = generate.MODULES[module], work, generate.cases(module, count, seed)
        playbook, self.lines = generate.playbook(module, self.cases)
        prepare = generate.preparation(module, self.cases)
        inputs = sorted(path for folder in ("files", "templates", "vars") for path in (HERE / folder).rglob("*") if path.is_file())
        texts = "".join(f"{path.name}{path.read_bytes()!r}" for path in [*inputs, GENERATED / "state.sh", LIB / "throwaway"])
        self.results = work / module / digest(ansible_version() + playbook + prepare + texts)
        source = self.results / "ansible"
        for folder in ("files", "templates", "vars"):
            shutil.copytree(HERE / folder, source / folder, dirs_exist_ok=True)
        (source / "site.yml").write_text(playbook, encoding="utf-8")
        (source / "inventory").write_text("testhost ansible_connection=local ansible_python_interpreter=/usr/bin/python3\n")
        (self.results / "prepare").write_text(prepare, encoding="utf-8")

    def run_ansible(self) -> None:
        """Its answers are kept."""
        program = "ANSIBLE_NOCOLOR=1 ANSIBLE_PIPELINING=1 ansible-playbook"
        if not (self.results / "ansible.files").exists():
            self._run("ansible", {"1": f"ANSIBLE_CALLBACK_PLUGINS={LIB}/callback PEER_STATUSES=../ansible.1.statuses {program}"})
        # In a copy of its own: a check of Ansible can change something.
        if self.module.get("diffs") and not (self.results / "preview.files").exists():
            self._run("preview", {"check": f"{program} --check --diff >../preview.out"})

    def run_plumb(self, plumb: Path, form: str) -> None:
        """Checks, applies, and applies again."""
        project = self.results / form
        shutil.rmtree(project, ignore_errors=True)
        if form == "converted":
            subprocess.run([plumb, "convert", self.results / "ansible", "-o", project], capture_output=True, check=False)
        else:
            shutil.copytree(self.results / "ansible", project)
        verbs = {"check": "check --diff", "1": "apply --no-safe", "2": "apply --no-safe"}
        self._run(form, {run: f"{plumb} {verb} {FORMS[form]} --no-color --report=jsonl=../{form}.{run}.statuses" for run, verb in verbs.items()})

    def _run(self, tool: str, commands: dict[str, str]) -> None:
        for old in self.results.glob(f"{tool}.*"):
            old.unlink()
        state = f"sh {GENERATED}/state.sh 2>/dev/null >../{tool}"
        script = f"python3 {GENERATED}/web.py 2>/dev/null & cd {self.results}/{tool.replace('preview', 'ansible')}; . ../prepare; {state}.0.state"
        script += "".join(f"\n{command} -i inventory site.yml; {state}.{run}.state" for run, command in commands.items())
        with (self.results / f"{tool}.log").open("w") as log:
            subprocess.run([LIB / "throwaway", self.results, "bash", "-c", script], env=os.environ | {"PEER_START": str(software(self.work)), "LC_ALL": "C.UTF-8"},
                           stdout=log, stderr=log, stdin=subprocess.DEVNULL, timeout=1800, check=False)
        (self.results / "state").rename(self.results / f"{tool}.files")

    def read(self, name: str) -> str:
        path = self.results / name
        return path.read_bytes().decode(errors="replace") if path.exists() else ""

    def statuses(self, tool: str, run: str) -> dict[int, str]:
        """A failure has its message after a colon."""
        found = {case.number: "not run" for case in self.cases}
        for event in map(json.loads, self.read(f"{tool}.{run}.statuses").split("\n")[:-1]):
            if tool == "ansible":
                number, status, message = self.lines.get(event[1]), event[3], event[5]
            elif event["event"] == "task_ended" and event["task"].isdecimal():
                number, status, message = int(event["task"]), event["status"], event["message"]
            else:
                continue
            found[number] = f"{status}: {message}" if status in ("failed", "refused") else status
        return found

    def state(self, tool: str, run: str) -> set[str]:
        """Each file is one fact, with its content, and does not appear again behind a link."""
        text = self.read(f"{tool}.{run}.state").replace(f"{self.results}/{tool}", "PLAYBOOK")
        # Ansible's answers are kept for days.
        text = re.sub(r"(?m)^(shadow [^:]*:[^:]*:)\d+", r"\1DAY", text)
        links = tuple(f"{path}/" for path in re.findall(r"(?m)^(/.*) lrwxrwxrwx ", text))
        return {fact for fact in re.sub(r" \n/.* contains ", " ", text).split("\n") if not fact.startswith(links)}
