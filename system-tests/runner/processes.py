"""Runs a suite's script, and stops it with its children."""

import contextlib
import math
import os
import signal
import subprocess
import time
from collections.abc import Mapping, Sequence
from pathlib import Path

CLEAN_UP_SECONDS = 30


def run(command: Sequence[str], environment: Mapping[str, str], directory: Path | None = None, limit: float = math.inf) -> bool:
    """Returns whether a command succeeds within a limit in seconds."""
    try:
        process = subprocess.Popen(command, env=environment, cwd=directory, stdin=subprocess.DEVNULL, start_new_session=True)
    except OSError as error:
        print(f"{command[0]} does not start: {error.strerror}.", flush=True)
        return False
    try:
        return process.wait(None if math.isinf(limit) else limit) == 0
    except subprocess.TimeoutExpired:
        print(f"{command[0]} has not ended after {limit:.0f} s, and is stopped.", flush=True)
        return False
    finally:
        if process.poll() is None:
            _stop(process)


def _stop(process: subprocess.Popen[bytes]) -> None:
    """Sends SIGINT first, as a terminal does: the suites then remove their packet filters and servers."""
    deadline = time.monotonic() + CLEAN_UP_SECONDS
    try:
        os.killpg(process.pid, signal.SIGINT)
        while process.poll() is None and time.monotonic() < deadline:
            time.sleep(0.02)
    finally:
        with contextlib.suppress(ProcessLookupError):
            os.killpg(process.pid, signal.SIGKILL)
        process.wait()
