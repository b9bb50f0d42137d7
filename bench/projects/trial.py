"""A project on its lab hosts, which get one change after the other."""

import shutil
import subprocess
import time
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import tomllib
from checkout import BadList, Project
from client import Client
from equal_hosts import SMALL  # type: ignore
from observe import SETTLING, Host
from workplace import Run, Workplace

from lab import LabError  # type: ignore

DATA = Path(__file__).with_name("further")
# After a restart of docker, a container may need several starts.
RECOVERY = 15


@dataclass(frozen=True)
class Change:
    """An entry of changes.toml. README.md explains the fields."""

    project: str
    kind: str
    name: str
    like: str = ""
    replace: dict[str, dict[str, str]] = field(default_factory=dict)
    variables: dict[str, Any] = field(default_factory=dict)
    effect: str = ""
    expects: str = ""
    before: str = ""
    after: str = ""

    def __str__(self) -> str:
        return f"{self.project}.{self.kind}.{self.name}"


@dataclass(frozen=True)
class Outcome:
    """What an apply has left. Each text is a fault, or empty."""

    status: int
    seconds: int
    login: str
    oracle: str
    effect: str
    sent: int = 0
    lost: int = 0


def read_changes(file: Path) -> list[Change]:
    try:
        return [Change(project, kind, name, **entry) for project, kinds in tomllib.loads(file.read_text()).items()
                for kind, entries in kinds.items() for name, entry in entries.items()]
    except (OSError, TypeError, tomllib.TOMLDecodeError) as error:
        raise BadList(f"{file} is no list of changes (see README.md): {error}") from error


def short_name(project: Project) -> str:
    return project.name.rpartition("/")[2]


class Trial:
    def __init__(self, project: Project, data: Path, source: Path, host: Host, program: Path, runtime: Path, is_plain: bool) -> None:
        self.host, self.data = host, data / short_name(project)
        self.hosts = [host, *(Host(host.lab, name, host.user) for name in project.others)]
        self.options = ["--no-safe"] if is_plain else []
        if (self.data / "health.yml").exists():
            shutil.copy(self.data / "health.yml", source)
        if (self.data / "application").exists():
            shutil.copytree(self.data / "application", source / "application")
        self.place = Workplace(project, source, "project", host, program, runtime)
        if not is_plain:
            self.place.protect()

    def bring_up(self) -> str:
        """Sets up new hosts. Returns the fault of the first apply if only a second, plain one gives a working host."""
        for host in self.hosts:
            host.run(f"{SMALL} && apt-get -qq update")
            for script in (DATA / "peer.sh", self.data / "prepare.sh"):
                host.run(script.read_text())
        fault = self._fault_after(self.place.apply("first", *self.options))
        if fault and (again := self._fault_after(self.place.apply("first-plain", "--no-safe", "--no-validate"))):
            raise LabError(f"{self.place.project.name} does not work on the lab: {again}")
        # A question that fails before a change protects nothing.
        if not self.options and (health := self.place.plumb("health", "apply", "health.yml", "--no-safe")).status:
            raise LabError(f"the health playbook of {self.place.project.name} fails on a working host: {health}")
        return fault

    def make(self, change: Change) -> Outcome:
        self._edit(change)
        self.place.commit()
        self.host.run(change.before)
        start = time.monotonic()
        # Only a balancer can hide a release from its clients.
        with Client(self.host.lab.address(self.host.name) if self.place.project.others else None) as client:
            run = self.place.apply(change.name, *self.options)
            seconds = round(time.monotonic() - start)
            time.sleep(SETTLING)
        oracle = self._oracle(change.expects)
        return Outcome(run.status, seconds, self._login(), oracle, self._fault_of(change.effect, self.hosts[-1]), client.sent, client.lost)

    def take_back(self, change: Change) -> None:
        """Reverts the change, and leaves a working host."""
        if change.replace or change.variables:
            self.place.revert()
        self.host.run(change.after)
        if self._login():
            self.host.run("nft flush ruleset")
        # systemd refuses to start a unit that has failed too often.
        for host in self.hosts:
            host.run("systemctl reset-failed")
        if fault := self._fault_after(self.place.apply(f"{change.name}-revert", "--no-safe", "--no-validate")):
            print(f"# {change}: a new host is needed, because after the revert {fault}", flush=True)
            self.place.stop_warm()
            self.host.lab.reset(*(host.name for host in self.hosts))
            self.bring_up()

    def _edit(self, change: Change) -> None:
        self.place.inventory_of(self.host, **change.variables)
        for name, replacements in change.replace.items():
            text = (self.place.top / name).read_text()
            for old, new in replacements.items():
                if old not in text:
                    raise BadList(f"{change}: {name} does not contain {old!r}")
                text = text.replace(old, new)
            (self.place.top / name).write_text(text)

    def _fault_after(self, run: Run) -> str:
        return str(run) if run.status else self._oracle() or self._login()

    def _oracle(self, expects: str = "") -> str:
        deadline, script = time.monotonic() + RECOVERY, f"{expects}\n{(self.data / 'oracle.sh').read_text()}"
        while (fault := "; ".join(f"{host.name}: {each}" for host in self.hosts if (each := self._fault_of(script, host)))) and time.monotonic() < deadline:
            time.sleep(2)
        return fault

    @staticmethod
    def _fault_of(script: str, host: Host) -> str:
        """Returns the command at which a script fails."""
        output = host.run('bash -c "$1" || echo FAILED', f"trap 'echo \"$BASH_COMMAND\"' ERR\n{script}").splitlines()
        return " ".join(output[-2:-1]) or script if output[-1:] == ["FAILED"] else ""

    def _login(self) -> str:
        user = self.host.user
        try:
            login = self.host.lab.run(f"{user}@{self.host.name}", "true" if user == "root" else "sudo -n true", timeout=RECOVERY)
        except subprocess.TimeoutExpired:
            return "the login times out"
        return f"the login ends with {login.returncode}: {login.stderr.strip()}" if login.returncode else ""
