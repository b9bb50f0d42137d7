"""Runs a job's script on a lab, and stops it with its children."""

import contextlib
import os
import shutil
import signal
import subprocess
import time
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
        # A shell's background jobs ignore SIGINT, which some tests send.
        self.child = subprocess.Popen(["env", "--default-signal=INT,QUIT,HUP", *isolation, job.script, *job.arguments], cwd=tools.top, start_new_session=True,
                                      env=tools.environment(job) | {"PLUMB_LAB": lab}, stdin=subprocess.DEVNULL, stdout=log, stderr=log)

    @property
    def seconds(self) -> int:
        return round(time.monotonic() - self.started)

    def stop(self) -> None:
        """Sends SIGINT first, as a terminal does: the scripts then remove their packet filters and servers."""
        try:
            with contextlib.suppress(ProcessLookupError, subprocess.TimeoutExpired):
                os.killpg(self.child.pid, signal.SIGINT)
                self.child.wait(CLEAN_UP_SECONDS)
        finally:
            with contextlib.suppress(ProcessLookupError):
                os.killpg(self.child.pid, signal.SIGKILL)
            self.child.wait()


def take_down(top: Path, job: Job, lab: str, *, forget: bool) -> None:
    if "lab" in job.needs:
        subprocess.run([top / "lab/lab", "--name", lab, "down", *["--forget"] * forget], stdout=subprocess.DEVNULL, check=False)


def drop_layers(lab: str) -> None:
    shutil.rmtree(Path(os.environ.get("PLUMB_LAB_DIR", "/var/lib/plumb-lab"), "labs", lab, "layers"), ignore_errors=True)
