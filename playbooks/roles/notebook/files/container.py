"""Finds the notebook by its processes, which also works while dockerd is down."""
import os
import signal
import time
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path


@dataclass
class Container:
    files: Path
    home: str

    def processes(self) -> list[int]:
        """Returns this user's processes that have the files mounted at the notebook's home directory."""
        files, own, found = self.files.stat(), os.readlink("/proc/self/ns/pid"), []
        for pid in filter(str.isdigit, os.listdir("/proc")):
            with suppress(OSError):
                if os.path.samestat(files, os.lstat(f"/proc/{pid}/root{self.home}")) and os.readlink(f"/proc/{pid}/ns/pid") != own:
                    found.append(int(pid))
        return found

    def end(self) -> None:
        for how in (signal.SIGTERM, signal.SIGKILL, signal.SIGKILL):
            for pid in self.processes():
                with suppress(ProcessLookupError):
                    os.kill(pid, how)
            deadline = time.monotonic() + 5
            while self.processes() and time.monotonic() < deadline:
                time.sleep(0.2)
