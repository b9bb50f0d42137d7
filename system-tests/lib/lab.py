"""The lab, for the suites and benchmarks in Python. Each lab that they start is closed.

    lab = Lab("mine")
    lab.reset("node0")
    applied = lab.plumb("apply", "site.yml", "-i", lab.inventory, cwd=project)
    assert applied.returncode == 0, applied.stdout
    assert lab.output("node0", "cat /etc/motd") == "hello\\n"
    lab.down()
"""

import hashlib
import json
import os
import shlex
import subprocess
import time
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import TypedDict

ROOT = Path(__file__).resolve().parents[2]
PLUMB = os.environ.get("PLUMB", str(ROOT / "plumb"))
LABS = Path(os.environ.get("PLUMB_LAB_DIR", "/var/lib/plumb-lab"))
# For the answers of Ansible and of the last release.
KEPT = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "plumb-system-tests"
BOOT_ID = "cat /proc/sys/kernel/random/boot_id"


class Host(TypedDict):
    """A host in `lab status --json`. Its state is running, stopped or missing."""

    name: str
    address: str
    port: int
    user: str
    key: str
    known_hosts: str
    state: str


class Status(TypedDict):
    """A part of `lab status --json`. The state is up, partial or down."""

    state: str
    inventory: str
    gateway: str
    hosts: list[Host]


class LabError(Exception):
    """A command that must succeed has failed. The message has the end of its output."""


def chosen_name(default: str) -> str:
    """Returns the name of the lab that the runner or the user has chosen."""
    return os.environ.get("PLUMB_LAB") or default


def absolute(path: str) -> Path:
    """The type of an option that names a file."""
    return Path(path).resolve()


def base_system(release: int = 12) -> Path | None:
    """Returns the root directory from which hosts are made, once a lab has built it."""
    return min(LABS.glob(f"bases/{release}-*/root"), default=None)


@dataclass(frozen=True)
class Lab:
    """A lab, which need not exist yet. `checkout` has its scripts and its plumb; `settings` are variables such as PLUMB_LAB_DISK."""

    name: str
    checkout: Path = ROOT
    settings: Mapping[str, str] = field(default_factory=dict)

    @property
    def environment(self) -> dict[str, str]:
        """The environment in which any program finds this lab, and keeps it closed."""
        return {**os.environ, **self.settings, "PLUMB_LAB": self.name, "PLUMB_LAB_CLOSED": "yes"}

    @property
    def directory(self) -> Path:
        labs = Path(self.settings.get("PLUMB_LAB_DIR", LABS))
        return labs if self.name == "default" else labs / "labs" / self.name

    @property
    def inventory(self) -> Path:
        return self.directory / "inventory.yml"

    @property
    def key(self) -> Path:
        return self.directory / "key"

    @property
    def known_hosts(self) -> Path:
        return self.directory / "known_hosts"

    def up(self, *hosts: str, release: int | None = None) -> None:
        """Creates or starts these hosts, or all three, and waits until they have booted."""
        self._start("up", hosts, release)

    def reset(self, *hosts: str, release: int | None = None) -> None:
        """Replaces these hosts, or all three, with new ones."""
        self._start("reset", hosts, release)

    def reset_with(self, packages: Sequence[str], *hosts: str) -> None:
        """As `reset`, but the hosts have apt's lists and these packages, from a kept layer."""
        _output_of(self._run([str(ROOT / "lab/layer"), "packages", *(word for host in hosts for word in ("--host", host)), *packages]))

    def down(self) -> None:
        """Removes the lab with its keys and addresses. The base system stays."""
        self._lab("down", "--forget")

    def reboot(self, host: str, seconds: float = 240) -> None:
        """Reboots a host, and waits until root can log in again and the boot has ended."""
        before = self.output(host, BOOT_ID)
        # The connection can end before the command does.
        self.run(host, "systemctl reboot")
        deadline = time.monotonic() + seconds
        while (answer := self.run(host, BOOT_ID)).returncode != 0 or answer.stdout == before:
            if time.monotonic() > deadline:
                raise LabError(f"{host} of the lab {self.name} is not back {seconds:.0f} s after a reboot: {answer.stderr or 'it did not go down'}")
            time.sleep(0.5)
        self.up(host)

    def twins_of(self, project: Path) -> "Lab":
        """Returns the lab that `plumb test --base` creates for a project, in this lab's environment."""
        return replace(self, name=f"{self.name[:16]}-twins-{hashlib.sha256(bytes(project)).hexdigest()[:8]}")

    def status(self) -> Status:
        return json.loads(self._lab("status", "--json"))

    def hosts(self) -> list[Host]:
        return self.status()["hosts"]

    def host(self, name: str) -> Host:
        return {host["name"]: host for host in self.hosts()}[name]

    def address(self, host: str) -> str:
        return self.host(host)["address"]

    def variables(self, host: str) -> dict[str, str]:
        """Returns the variables with which another inventory lets plumb log in. Ansible ignores the one for known hosts."""
        found = self.host(host)
        return {"ansible_host": found["address"], "ansible_user": found["user"],
                "ansible_ssh_private_key_file": found["key"], "ansible_ssh_known_hosts_file": found["known_hosts"]}

    def ssh_command(self, login: str, command: str) -> list[str]:
        """Returns the command line of `run`, for binary data or a process in the background."""
        return self._command("ssh", login, command)

    def run(self, login: str, command: str, *, stdin: str = "", timeout: float | None = None) -> subprocess.CompletedProcess[str]:
        """Runs a command in the shell of [USER@]HOST. The status is the command's, 255 without a login, or 4 if the host is off."""
        return self._run(self.ssh_command(login, command), stdin, timeout)

    def output(self, login: str, command: str, *, stdin: str = "", timeout: float | None = None) -> str:
        """As `run`, but returns the standard output, and raises LabError if the command fails."""
        return _output_of(self.run(login, command, stdin=stdin, timeout=timeout))

    def plumb(self, *words: str | Path, cwd: Path | None = None, program: str | Path | None = None,
              settings: Mapping[str, str] | None = None, timeout: float | None = None) -> subprocess.CompletedProcess[str]:
        """Runs plumb; `stdout` has both of its streams. The variable PLUMB replaces the program of this checkout."""
        program = program or (PLUMB if self.checkout == ROOT else self.checkout / "plumb")
        return subprocess.run([program, *words], cwd=cwd, env={**self.environment, **(settings or {})}, timeout=timeout, check=False,
                              stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, errors="replace")

    def _start(self, verb: str, hosts: Sequence[str], release: int | None) -> None:
        options = ["--closed", *([f"--release={release}"] if release else [])]
        if not hosts:
            self._lab(verb, *options)
        for host in hosts:
            self._lab(verb, *options, host)

    def _lab(self, *words: str) -> str:
        return _output_of(self._run(self._command(*words)))

    def _command(self, *words: str) -> list[str]:
        return [str(self.checkout / "lab/lab"), "--name", self.name, *words]

    def _run(self, command: list[str], stdin: str = "", timeout: float | None = None) -> subprocess.CompletedProcess[str]:
        return subprocess.run(command, env=self.environment, input=stdin, capture_output=True, text=True, errors="replace", timeout=timeout, check=False)


def _output_of(ended: subprocess.CompletedProcess[str]) -> str:
    if ended.returncode != 0:
        raise LabError(f"{shlex.join(ended.args)[:300]} ended with status {ended.returncode}:\n{ended.stdout[-3000:]}{ended.stderr[-3000:]}")
    return ended.stdout
