"""Runs a job's script on a lab, and stops it with its children."""

import contextlib
import os
import signal
import subprocess
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import IO

from suites import Job
from tools import Tools

CLEAN_UP_SECONDS = 30
# The control machine is a host too. Jobs must not meet each other's lock or record on it, and leave none.
OWN_STATE = ["unshare", "--mount", "sh", "-ec", 'for own in /run/plumb /var/lib/plumb; do mkdir -p $own; mount -t tmpfs -o mode=755 own $own; done; exec "$@"', "sh"]


class Process:
    def __init__(self, job: Job, tools: Tools, lab: str, log: IO[str] | None = None) -> None:
        self.job, self.lab, self.started = job, lab, time.monotonic()
        isolation = OWN_STATE if {"root", "lab"} & set(job.needs) and os.geteuid() == 0 else []
        # A shell's background jobs ignore SIGINT, which some tests send. env also unblocks these signals.
        self.child = subprocess.Popen(["env", "--default-signal=INT,QUIT,HUP,TERM", *isolation, job.script, *job.arguments], cwd=tools.top, start_new_session=True,
                                      env=tools.environment(job) | {"PLUMB_LAB": lab}, stdin=subprocess.DEVNULL, stdout=log, stderr=log)

    @property
    def seconds(self) -> int:
        return round(time.monotonic() - self.started)

    def stop(self) -> None:
        _stop_group(self.child.pid, lambda: self.child.poll() is None)
        self.child.wait()


@contextlib.contextmanager
def uninterrupted() -> Iterator[None]:
    """Delays signals, so that no job runs before the runner has noted it."""
    former = signal.pthread_sigmask(signal.SIG_BLOCK, {signal.SIGINT, signal.SIGTERM, signal.SIGHUP})
    try:
        yield
    finally:
        signal.pthread_sigmask(signal.SIG_SETMASK, former)


def _stop_group(leader: int, runs: Callable[[], bool]) -> None:
    """Sends SIGINT first, as a terminal does: the scripts then remove their packet filters and servers."""
    deadline = time.monotonic() + CLEAN_UP_SECONDS
    try:
        with contextlib.suppress(ProcessLookupError):
            os.killpg(leader, signal.SIGINT)
        while runs() and time.monotonic() < deadline:
            time.sleep(0.02)
    finally:
        with contextlib.suppress(ProcessLookupError):
            os.killpg(leader, signal.SIGKILL)


def identity(pid: int) -> str:
    """Ids are used again, so it has the boot and the start time too. It is empty for a process that has ended."""
    try:
        fields = Path(f"/proc/{pid}/stat").read_text().rpartition(") ")[2].split()
    except OSError:
        return ""
    return "" if fields[0] == "Z" else f"{pid} {fields[19]} {Path('/proc/sys/kernel/random/boot_id').read_text()}"


def stop_survivor(note: Path) -> None:
    """Stops the job whose identity is in this file, if it has outlived its runner."""
    noted = note.read_text()
    if noted and identity(pid := int(noted.split()[0])) == noted:
        _stop_group(pid, lambda: identity(pid) == noted)
    note.unlink()


def take_down(top: Path, job: Job, lab: str, *, forget: bool) -> None:
    if "lab" in job.needs:
        subprocess.run([top / "lab/lab", "--name", lab, "down", *["--forget"] * forget], stdout=subprocess.DEVNULL, check=False)


def layers_of(lab: str) -> Path:
    return Path(os.environ.get("PLUMB_LAB_DIR", "/var/lib/plumb-lab"), "labs", lab, "layers")
