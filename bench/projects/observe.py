"""Looks at a lab host through its namespaces, so that a lost login hides nothing and a look uses up no rate limit."""

import contextlib
import re
import subprocess
import time
from dataclasses import dataclass
from pathlib import Path

from equal_hosts import STATE  # type: ignore

from lab import Lab, LabError  # type: ignore

HEALTH = Path(__file__).with_name("health.sh").read_text()
ENVIRONMENT = {"PATH": "/usr/sbin:/usr/bin:/sbin:/bin", "HOME": "/root", "DEBIAN_FRONTEND": "noninteractive"}
PATIENCE = 600
# A service with bad settings can run for a moment. plumb waits as long.
SETTLING = 5


def anonymous(text: str) -> str:
    """Replaces the names and addresses in which the hosts of a lab differ."""
    return re.sub(r"node[012]|192\.168\.\d+\.(108|109|110|255)\b", "NODE", text)


def is_service(unit: str) -> bool:
    """Those of a login end with it."""
    return unit.endswith(".service") and not unit.startswith("user")


@dataclass(frozen=True)
class Snapshot:
    login_error: str
    services: set[str]
    failed: set[str]
    digests: dict[str, str]
    state: set[str]


@dataclass(frozen=True)
class Host:
    lab: Lab
    name: str
    user: str

    def run(self, script: str, *arguments: str, stdin: Path = Path("/dev/null")) -> str:
        command = ["nsenter", "-t", self._init(), "-m", "-u", "-i", "-n", "-p", "-r", "-w", "bash", "-c", script, "-", *arguments]
        with stdin.open("rb") as given:
            ended = subprocess.run(command, stdin=given, env=ENVIRONMENT, capture_output=True, text=True, errors="replace", timeout=PATIENCE, check=False)
        if ended.returncode:
            raise LabError(f"a script on {self.name} ended with status {ended.returncode}: {ended.stderr[-500:]}")
        return ended.stdout

    @property
    def root(self) -> Path:
        return Path(f"/proc/{self._init()}/root")

    def forget_logins(self) -> None:
        """The suite logs in more often than a person. Only the logins of one command count against `ufw limit`."""
        self.run('for list in /proc/net/xt_recent/*; do [ ! -e "$list" ] || echo / >"$list"; done')

    def state(self, *arguments: str) -> set[str]:
        return self._lines(self.run(STATE, *arguments))

    def snapshot(self) -> Snapshot:
        self.forget_logins()
        login = self.lab.run(f"{self.user}@{self.name}", "true" if self.user == "root" else "sudo -n true", timeout=PATIENCE)
        health = self._lines(self.run(HEALTH))
        return Snapshot(login_error=f"status {login.returncode}: {login.stderr.strip()}" if login.returncode else "",
                        services={line for line in health if line.startswith(("running ", "listening "))},
                        failed={line.split()[1] for line in health if line.startswith("failed ")},
                        digests={path: digest for _, digest, path in (line.split(None, 2) for line in health if line.startswith("digest "))},
                        state=self.state("brief"))

    def restarted(self, since: float) -> set[str]:
        """Returns the services that systemd has stopped, restarted or reloaded since then."""
        units = self.run(f"journalctl -q --since @{since:.3f} _PID=1 JOB_TYPE={{stop,restart,reload}} -o cat --output-fields=UNIT")
        return set(filter(is_service, units.split()))

    def reboot(self) -> None:
        before, deadline = self._init(), time.monotonic() + PATIENCE
        # The shutdown can kill the command.
        with contextlib.suppress(LabError):
            self.run("systemctl reboot")
        while time.monotonic() < deadline:
            time.sleep(0.5)
            with contextlib.suppress(LabError):
                if self._init() != before and self.run("systemctl is-system-running --wait || :").strip() in ("running", "degraded"):
                    time.sleep(SETTLING)
                    return
        raise LabError(f"{self.name} is not back after a reboot")

    def _init(self) -> str:
        """Returns the ID of the host's systemd, a descendant of the process that the lab has on record."""
        pending = (self.lab.directory / "hosts" / self.name / "pid").read_text().split()[:1]
        while pending:
            pid = pending.pop(0)
            with contextlib.suppress(FileNotFoundError, ProcessLookupError):
                if Path(f"/proc/{pid}/comm").read_text() == "systemd\n":
                    return pid
                pending += Path(f"/proc/{pid}/task/{pid}/children").read_text().split()
        raise LabError(f"{self.name} does not run")

    @staticmethod
    def _lines(text: str) -> set[str]:
        return set(anonymous(text).splitlines())
