"""Runs a project, and finds violations of the four laws. A violation is a kind and a detail."""

import collections
import dataclasses
import hashlib
import itertools
import json
import os
import re
import shutil
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from applications import wrong_restarts
from project import HOSTS, PROJECT, SECRET, WORK, Project
from sandbox import INVENTORY, Sandbox, write_inventory

Violations = Iterator[tuple[str, str]]
MARK = r"<t\d+[^{$<>]*>"
INVALID = 5


@dataclasses.dataclass
class Run:
    status: int
    output: str
    ended: list[dict[str, Any]]

    @classmethod
    def of(cls, status: int, out: str, err: str) -> "Run":
        """Reads a run with --format=jsonl."""
        return cls(status, out + err, [each for each in map(json.loads, out.splitlines()) if each["event"] == "task_ended"])

    def count(self, *statuses: str) -> collections.Counter[tuple[str, str]]:
        """Counts the runs of each task on each host. Only the items of a loop are reported, and all loops here have at most one."""
        return collections.Counter((each["host"], each["task"]) for each in self.ended if each["status"] in statuses)

    def results(self) -> list[tuple[Any, ...]]:
        return [(host, each["task"], each["item"], each["status"], each["changes"]) for host in HOSTS for each in self.ended if each["host"] == host] + [(self.status,)]

    def marks(self) -> list[tuple[str, str]]:
        looped = {each["task"] for each in self.ended if each["item"] is not None}
        return [(each["host"], mark) for each in self.ended if each["item"] is not None or each["task"] not in looped
                for mark in re.findall(MARK, json.dumps(each))[:1] or [f"<{each['task']}>"] * (each["status"] == "failed")]


def java(checkout: Path) -> list[str]:
    program = os.environ["JAVA_HOME"] + "/bin/java" if "JAVA_HOME" in os.environ else "java"
    return [program, "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx1g", "-XX:-UsePerfData", "--enable-native-access=ALL-UNNAMED", f"-Duser.home={WORK}",
            "-cp", f"{checkout}/target/classes:{checkout}/target/lib/*"]


class Plumb:
    """The build of a checkout, in one JVM for all runs."""

    def __init__(self, checkout: Path) -> None:
        source = Path(__file__).with_name("Runs.java")
        if (checkout / "src/main/java/dev/plumb/warm").exists():  # the package's place up to 0.3.0
            text, source = source.read_text(), checkout / "target/Runs.java"
            source.write_text(text.replace("process.warm", "warm"))
        self.process = subprocess.Popen([*java(checkout), source], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)

    def call(self, *words: Path | str, warm: bool = False, within: Path = PROJECT) -> int:
        assert self.process.stdin and self.process.stdout
        print("warm" if warm else "cold", within, WORK, *words, sep="\t", file=self.process.stdin, flush=True)
        return int(self.process.stdout.readline())

    def run(self, verb: str, project: Project, *options: str, warm: bool = False, directory: Path = PROJECT) -> Run:
        status = self.call(verb, directory / "site.yml", "-i", INVENTORY, "--format=jsonl", *["--ansible"] * project.jinja, *project.options, *options, warm=warm)
        return Run.of(status, (WORK / "out").read_text(), (WORK / "err").read_text())


def difference(expected: list[Any], found: list[Any]) -> str:
    return next(f"expected {one}, found {other}" for one, other in itertools.zip_longest(expected, found) if one != other)


def predictions(check: Run, apply: Run) -> Violations:
    """Law 2. What a check predicts after a task is on the condition that the task does not fail unforeseen."""
    if check.status == 0 and apply.count("changed"):
        yield "law 2: in sync, but changed", str(apply.count("changed"))
    unforeseen = apply.count("failed") - check.count("failed")
    stopped = any((each["host"], each["task"]) in unforeseen and each["status"] == "failed" and not each.get("ignored") for each in apply.ended)
    # A file of tasks that the run writes has tasks that the check cannot name.
    missed = [key for key in apply.count("changed") - check.count("changed", "unknown") if not key[1].startswith("written")]
    if missed and not (unforeseen and apply.status != 0):
        yield "law 2: change not predicted", str(missed)
    for status in ("changed", "failed"):
        if not stopped and check.count(status) - apply.count(status) - unforeseen:
            yield f"law 2: {status} only in the check", str(check.count(status) - apply.count(status))


def leaks(run: Run) -> Violations:
    """Law 4, for the reports, the recorded runs and the cache."""
    stored = [*PROJECT.glob(".plumb/**/*"), *WORK.glob("cache/**/*"), *WORK.glob("report.*")]
    text = run.output + "".join(file.read_text(errors="replace") for file in stored if file.is_file())
    found = re.search("|".join(SECRET[at:at + 6] for at in range(len(SECRET) - 5)), text)
    if found:
        yield "law 4: part of a secret", text[max(0, found.start() - 100):found.end() + 20]
    if run.status == 1 or "bug in plumb" in run.output:
        yield "crash", run.output[-2000:]


def on_hosts(project: Project, plumb: Plumb, reference: Plumb, sandbox: Sandbox, totals: collections.Counter[str]) -> Violations:
    """Laws 1, 2 and 4. The seed selects what the apply keeps from the check before it: nothing, the cache, or the connections too."""
    mode = ["cold", "cached", "cold", "cached", "warm"][project.seed % 5]
    warm = mode == "warm"
    login = ["--private-key", str(sandbox.layer / "key"), "--host-keys=off"] * warm
    project.write(project.jinja)
    sandbox.reset(project.seed, ssh=False)
    expected, desired = reference.run("apply", project, "--no-lookahead"), sandbox.state()
    if expected.status == INVALID:
        yield "invalid project", expected.output[-600:]
        return
    project.write(project.jinja)
    sandbox.reset(project.seed, ssh=warm)
    shutil.rmtree(WORK / "cache", ignore_errors=True)
    before = sandbox.state()
    check = plumb.run("check", project, *(["--validate"] if project.seed % 3 else []), "--diff", "-vvv", f"--report=markdown={WORK}/report.md", *login, warm=warm)
    yield from leaks(check)
    for counts in re.findall(r"(?m)^Validations: (.*)\.$", check.output):
        totals.update({"validators " + result: int(number) for number, result in re.findall(r"(\d+) ([^,]+)", counts)})
    if sandbox.state() != before:
        yield "law 2: the check changed a host", difference(sorted(before.items()), sorted(sandbox.state().items()))
    if mode == "cold":
        shutil.rmtree(WORK / "cache", ignore_errors=True)
    apply, state = plumb.run("apply", project, *login, warm=warm), sandbox.state()
    totals.update([mode, *("check " + each["status"] for each in check.ended), *("apply " + each["status"] for each in apply.ended)])
    yield from leaks(apply)
    yield from (("law 3: handlers of another use", each) for each in wrong_restarts())
    if state != desired:
        yield f"law 1: other hosts, {mode}", difference(sorted(desired.items()), sorted(state.items()))
    elif apply.results() != expected.results():
        yield f"law 1: other results, {mode}", difference(expected.results(), apply.results())
    yield from predictions(check, apply)


class Ansible:
    """The ansible-playbook in PATH. What it prints is kept in a directory for the next time."""

    def __init__(self, kept: Path) -> None:
        python = Path(shutil.which("ansible-playbook") or sys.exit("Law 3 needs ansible-playbook.")).read_text().splitlines()[0].removeprefix("#!").split()
        self.kept = kept
        self.process = subprocess.Popen([*python, Path(__file__).with_name("ansible_runs.py")], stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True,
                                        env=os.environ | {"ANSIBLE_HOME": str(WORK / "ansible"), "ANSIBLE_INTERNAL_POLL_INTERVAL": "0.005"})
        assert self.process.stdout
        self.version = self.process.stdout.readline().strip()
        if not self.version.startswith("2.20."):
            sys.exit(f"Law 3 needs ansible-core 2.20, but PATH has {self.version or 'one that does not start'}.")

    def run(self, project: Project) -> str:
        file = self.kept / hashlib.sha256(repr((self.version, project.texts(True), project.options)).encode()).hexdigest()
        if not file.exists():
            assert self.process.stdin and self.process.stdout
            project.write(True)
            print(WORK / "printed", PROJECT / "site.yml", "-i", INVENTORY, *project.options, sep="\t", file=self.process.stdin, flush=True)
            self.process.stdout.readline()
            shutil.move(WORK / "printed", file)
        return file.read_text()


def in_turns(marks: list[tuple[str, str]]) -> list[tuple[str, str]]:
    """Returns the results of each host in their order, and then the order of tasks across hosts.

    Hosts run a task at the same time. Handlers, which print no variables, have no order across hosts in Ansible.
    """
    turns = itertools.groupby((mark for mark in marks if " " in mark[1]), lambda mark: mark[1].split()[0])
    return sorted(marks, key=lambda mark: mark[0]) + [("".join(sorted(host for host, _ in turn)), task) for task, turn in turns]


def against_ansible(project: Project, plumb: Plumb, ansible: Ansible, totals: collections.Counter[str]) -> Violations:
    """Law 3, in a check and in an apply. A project in FreeMarker is also made from the one in Jinja2, by plumb convert."""
    write_inventory("local")
    printed = ansible.run(project)
    if "PLAY RECAP" not in printed:
        yield "invalid project", printed[-600:]
        return
    results = re.findall(rf'^(ok|changed|fatal|failed): \[(\w+)[^{{\n]*\{{[^{{}}]*?"msg": "({MARK})', printed, re.MULTILINE)
    # For a task that runs out of retries, plumb prints the error instead of the message.
    expected = in_turns([(host, mark if status in ("ok", "changed") else re.sub(" .*", ">", mark)) for status, host, mark in results])
    totals["results"] += len(expected)
    project.write(project.jinja)
    runs = {verb: plumb.run(verb, project, "--keep-runs=0") for verb in ("apply", "check") if verb == "apply" or "until" not in repr(project.files)}
    if not project.jinja:
        project.write(True)
        shutil.rmtree(WORK / "converted", ignore_errors=True)
        plumb.call("convert", PROJECT, "-o", WORK / "converted")
        runs["convert"] = plumb.run("apply", project, "--keep-runs=0", directory=WORK / "converted")
    for name, run in runs.items():
        if in_turns(run.marks()) != expected:
            yield f"law 3: {name}", run.output[-600:] if run.status == INVALID else difference(expected, in_turns(run.marks()))
            return
