"""A removed file leaves no time behind, so inotify tells when it goes."""

import contextlib
import ctypes
import os
import select
import struct
import threading
import time
from collections.abc import Iterable, Iterator
from pathlib import Path

IN_MOVED_FROM, IN_DELETE = 0x40, 0x200
EVENT = struct.Struct("iIII")


@contextlib.contextmanager
def removals(root: Path, directories: Iterable[str]) -> Iterator[dict[str, float]]:
    """Notes when each entry of these directories of a host is last removed or moved away."""
    libc = ctypes.CDLL(None, use_errno=True)

    def checked(result: int) -> int:
        if result < 0:
            raise OSError(ctypes.get_errno(), f"inotify cannot watch {root}: {os.strerror(ctypes.get_errno())}")
        return result

    def note() -> None:
        while not ended.is_set():
            events = queue.read(1 << 16) if select.select([queue], [], [], 0.1)[0] else b""
            now = time.time()
            while events:
                watch, _, _, length = EVENT.unpack_from(events)
                name, events = events[EVENT.size:EVENT.size + length].rstrip(b"\0"), events[EVENT.size + length:]
                if name:
                    times[f"{watched[watch]}/{os.fsdecode(name)}"] = now

    times: dict[str, float] = {}
    ended = threading.Event()
    with open(checked(libc.inotify_init1(os.O_CLOEXEC)), "rb", buffering=0) as queue:
        watched = {checked(libc.inotify_add_watch(queue.fileno(), os.fsencode(f"{root}{each}"), IN_MOVED_FROM | IN_DELETE)): each for each in directories}
        reader = threading.Thread(target=note)
        reader.start()
        try:
            yield times
        finally:
            ended.set()
            reader.join()
