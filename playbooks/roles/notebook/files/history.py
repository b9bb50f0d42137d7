"""The directory of snapshots that the notebook shows, and the limits of their age and size."""
import calendar
import heapq
import os
import re
import shutil
import time
from collections import Counter, defaultdict
from itertools import pairwise
from pathlib import Path

import trees

SET_ASIDE, OLD_VERSIONS = "set-aside", "old-versions"
TIME = "%Y-%m-%d_%H.%M.%S"
NAME = re.compile(r"\d{4}-\d\d-\d\d_\d\d\.\d\d\.\d\d_[^/]+")
MINUTE, HOUR, DAY = 60, 3600, 86400
RECENT = 20
REMOVED = "REMOVED-FOR-SPACE.txt"


def name_of(moment: float, host: str) -> str:
    return f"{time.strftime(TIME, time.gmtime(moment))}_{host}"


def time_of(name: str) -> int:
    return calendar.timegm(tuple(int(number) for number in re.split(r"\D", name[:19])))


def host_of(name: str) -> str:
    return name[20:]


def is_valid(name: str) -> bool:
    kind, _, last = name.rpartition("/")
    return kind in ("", SET_ASIDE, OLD_VERSIONS) and not name.startswith("/") and NAME.fullmatch(last) is not None


def worth_keeping(names: list[str], days: int, now: float) -> set[str]:
    """Selects from sorted names. A snapshot ages from the moment when the next replaced it, so a long pause loses no state."""
    kept = set(names[-1:])
    longest = days * DAY or now
    steps = ((15 * MINUTE, MINUTE), (2 * HOUR, 10 * MINUTE), (DAY, HOUR), (longest, DAY))
    for name, following in pairwise(names):
        age = now - time_of(following)
        step = next((step for limit, step in steps if age < limit), None)
        if step and (name in names[-RECENT:] or time_of(name) // step != time_of(following) // step):
            kept.add(name)
    return kept


class History:
    def __init__(self, top: Path, days: int, megabytes: int) -> None:
        self.path, self.trash = top / "history", top / "state/trash"
        self.days, self.limit = days, megabytes * trees.MEGABYTE
        self.costs: dict[tuple[str, str], dict[str, int]] = {}
        # Snapshots that were removed for space are not fetched again.
        self.evicted: set[str] = set()

    def snapshots(self) -> list[str]:
        return sorted(filter(NAME.fullmatch, os.listdir(self.path)))

    def extras(self) -> list[str]:
        """Returns the entries that stay until somebody discards them."""
        return sorted(f"{kind}/{path.name}" for kind in (SET_ASIDE, OLD_VERSIONS) for path in (self.path / kind).glob("*"))

    def add(self, source: Path, name: str) -> None:
        trees.flush(source)
        self.drop(name)
        trees.move(source, self.path / name)

    def add_extra(self, source: Path, kind: str, host: str) -> None:
        trees.unlock_tree(source)
        moment = time.time()
        while (self.path / kind / name_of(moment, host)).exists():
            moment += 1
        self.add(source, f"{kind}/{name_of(moment, host)}")

    def drop(self, name: str) -> None:
        if (self.path / name).exists():
            trees.remove(self.trash)
            (self.path / name).rename(self.trash)
            trees.remove(self.trash)

    def missing(self, offered: list[str], newest: str) -> list[str]:
        own = set(self.snapshots())
        names = sorted(own | {name for name in offered if NAME.fullmatch(name) and name < newest and name not in self.evicted})
        return sorted(worth_keeping(names, self.days, time.time()) - own)

    def thin(self, current: str) -> None:
        names = self.snapshots()
        kept = worth_keeping(names, self.days, time.time()) | {current, *self.before_saves(names)}
        for name in set(names) - kept:
            self.drop(name)
        self.shrink([*sorted(kept - {current}), current])

    def before_saves(self, names: list[str]) -> list[str]:
        """Returns the last snapshots that a person's save replaced. A job's output, which changes in most snapshots, does not count."""
        self.measure(names)
        changes = Counter(path for costs in self.costs.values() for path in costs)
        saved = {path for path, count in changes.items() if path and "/." not in "/" + path and (path.endswith(".ipynb") or count < RECENT / 2)}
        oldest = time.time() - self.days * DAY if self.days else 0
        return [name for (name, following), costs in self.costs.items() if saved & costs.keys() and time_of(following) > oldest][-RECENT:]

    def cost(self, name: str, following: str) -> dict[str, int]:
        """Returns the bytes that a snapshot does not share with the next, by file. Those of its directories have the empty name."""
        costs, pending = {"": 0}, [""]
        while pending:
            directory = pending.pop()
            costs[""] += (self.path / name / directory).stat().st_blocks * 512
            try:
                shared = {entry.inode() for entry in os.scandir(self.path / following / directory)}
            except OSError:
                shared = set()
            for entry in os.scandir(self.path / name / directory):
                if entry.is_dir(follow_symlinks=False):
                    pending.append(f"{directory}{entry.name}/")
                elif entry.inode() not in shared:
                    costs[directory + entry.name] = entry.stat(follow_symlinks=False).st_blocks * 512
        return costs

    def measure(self, names: list[str]) -> int:
        self.costs = {pair: self.costs.get(pair) or self.cost(*pair) for pair in pairwise(names)}
        return sum(sum(costs.values()) for costs in self.costs.values())

    def shrink(self, names: list[str]) -> None:
        # A disk that is full for a moment must not cost the whole history.
        room = max(self.measure(names) + shutil.disk_usage(self.path).free - 2048 * trees.MEGABYTE, 100 * trees.MEGABYTE)
        spared, size = self.large_loss(room)
        limit = min(self.limit, room - size)
        # Directories cannot be shared. Where there are many, fewer snapshots must cover the same time.
        while len(names) > 4 and sum(costs[""] for costs in self.costs.values()) > limit / 2:
            gaps = {name: (time_of(after) - time_of(before)) / (abs(time.time() - time_of(name)) + MINUTE)
                    for before, name, after in zip(names, names[1:], names[2:], strict=False) if name != spared}
            self.evict(names, min(gaps, key=gaps.__getitem__))
        if (excess := self.measure(names) - size - limit) > 0:
            self.remove_large_versions(names, excess, spared)
        while self.measure(names) - size > limit:
            self.evict(names, next((name for name in names[:-1] if name != spared), spared))

    def large_loss(self, room: int) -> tuple[str, int]:
        """Returns the last day's costliest snapshot with its bytes, if the limit would soon cut it: its data may be deleted by mistake."""
        sizes = {name: sum(costs.values()) for (name, following), costs in self.costs.items() if time_of(following) > time.time() - DAY}
        return max(((name, size) for name, size in sizes.items() if self.limit / 2 < size < room - self.limit / 2),
                   key=lambda found: found[1], default=("", 0))

    def evict(self, names: list[str], name: str) -> None:
        names.remove(name)
        self.evicted.add(name)
        self.drop(name)
        self.measure(names)

    def remove_large_versions(self, names: list[str], excess: int, spared: str) -> None:
        """Starts with the file whose versions take the most space, so that a job's output does not displace the notebooks."""
        versions = defaultdict(list)
        for index, costs in enumerate(self.costs.values()):
            for path, size in costs.items():
                if path and path != REMOVED and not path.endswith(".ipynb") and size > 16384 and names[index] != spared:
                    versions[path].append((index, size))
        largest = [(-sum(size for _, size in found), path) for path, found in versions.items()]
        heapq.heapify(largest)
        while excess > 0 and largest:
            total, path = heapq.heappop(largest)
            index, size = versions[path].pop(0)
            self.remove_version(names[:index + 1], path)
            del self.costs[names[index], names[index + 1]][path]
            excess -= size
            if versions[path]:
                heapq.heappush(largest, (total + size, path))

    def remove_version(self, names: list[str], path: str) -> None:
        version = trees.entry_at(self.path / names[-1] / path)
        for name in reversed(names):
            snapshot = (self.path / name).resolve()
            # In an older snapshot, a part of the path can be a link into the live files.
            if not version or trees.entry_at(snapshot / path) != version or (snapshot / path).resolve() != snapshot / path:
                return
            (snapshot / path).unlink()
            note = snapshot / REMOVED
            # A user who restored a whole snapshot has this file too, and later snapshots share it.
            if note.is_symlink() or (note.exists() and note.stat().st_nlink > 1):
                note.unlink()
            with note.open("ab") as file:
                file.write(os.fsencode(path) + b"\n")
