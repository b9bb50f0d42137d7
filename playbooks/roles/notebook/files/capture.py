"""Makes a snapshot of files that programs are writing. It takes no lock and stops no program, so it cannot make a job fail."""
import os
import re
import time
from contextlib import suppress
from pathlib import Path

import trees
from trees import Entry, Listing

# A database is sound only together with the journal of the same moment.
JOURNAL = re.compile(r"(?<=[^/])-(journal|wal)$")
LARGE = 256 * trees.MEGABYTE


def is_git_lock(path: str) -> bool:
    """On another host, such a file would block git although no git runs."""
    return path.endswith(".lock") and "/.git/" in "/" + path


class Capture:
    """One snapshot. Its unchanged files are hard links into the previous one."""

    def __init__(self, live: Path, previous: Path, known: Listing, target: Path) -> None:
        self.live, self.previous, self.known, self.target = live, previous, known, target
        # What could not be copied, with the reason. The snapshot has the previous version, if there is one.
        self.lacks: dict[str, str] = {}
        # Files that changed during each attempt to copy them.
        self.in_use: list[str] = []
        self.listing = {path: entry for path, entry in trees.scan(live, self.lacks).items() if not is_git_lock(path)}
        self.postponed: set[str] = set()

    def reveal_edits(self, since: int) -> None:
        """Adds a microsecond to the time of each file that an edit left with the same size and time, which is all that rsync compares."""
        for path, entry in self.listing.items():
            if entry.changed >= since and entry == self.known.get(path):
                with suppress(OSError):
                    if not trees.same_content(self.live / path, self.previous / path) and trees.entry_at(self.live / path) == entry:
                        entry.modified += 1000
                        os.utime(self.live / path, ns=(entry.modified, entry.modified), follow_symlinks=False)

    def postpone_large_files(self) -> None:
        """Leaves out large files that are still being written. Copying them each time would delay all saves."""
        now = time.time()
        self.postponed = {JOURNAL.sub("", path) for path, entry in self.listing.items()
                          if entry.size > LARGE and abs(now - entry.modified / 1e9) < 10 and ".git/" not in path}

    def changes(self) -> set[str]:
        differing = (path for path in self.listing.keys() | self.known.keys() if self.listing.get(path) != self.known.get(path))
        return {JOURNAL.sub("", path) for path in differing} - self.postponed

    def write(self) -> None:
        changes = self.changes()
        trees.remove(self.target)
        self.target.mkdir()
        hidden = {path: entry for path, entry in self.known.items() if self.lacks and trees.is_within(path, self.lacks)}
        for path, entry in (self.listing | hidden).items():
            if entry.is_directory:
                trees.make_directory(self.target / path, entry)
        for path in self.known:
            if path in hidden or JOURNAL.sub("", path) not in changes:
                self.keep(path)
        # Small files first, in case the disk fills.
        for path in sorted(changes - hidden.keys(), key=lambda path: self.listing.get(path, Entry(0)).size):
            self.copy_at_rest(path)
        for repository in {path.partition(".git/")[0] + ".git" for path in changes if ".git/" in path}:
            self.complete(repository)

    def keep(self, path: str) -> None:
        if path in self.known and not self.known[path].is_directory:
            with suppress(FileExistsError):
                os.link(f"{self.previous}/{path}", f"{self.target}/{path}", follow_symlinks=False)

    def look(self, paths: list[str]) -> Listing:
        return {path: entry for path in paths if (entry := trees.entry_at(self.live / path)) and not entry.is_directory}

    def is_directory(self, path: str) -> bool:
        return not path or (path in self.listing and self.listing[path].is_directory)

    def copy_at_rest(self, path: str) -> None:
        """Copies a file with its journals, again and again for a moment, until none of them changes meanwhile."""
        if not self.is_directory(os.path.dirname(path)):
            return
        names = [path, path + "-journal", path + "-wal"]
        group = [name for name in names if not self.is_directory(name) and len(os.fsencode(os.path.basename(name))) <= 255]
        deadline = time.monotonic() + 2
        try:
            for _ in range(20):
                before = self.look(group)
                if path in group and path in self.listing and path not in before:
                    break  # It may have a new name, which only the next snapshot finds.
                self.place(group, before)
                if self.look(group) == before:
                    return
                if time.monotonic() > deadline:
                    break
            if path in before:
                self.in_use.append(path)
                return
        except OSError as problem:
            self.lacks[path] = trees.reason(problem)
        self.place(group, {name: self.known[name] for name in group if name in self.known})

    def place(self, group: list[str], entries: Listing) -> None:
        for path in group:
            (self.target / path).unlink(missing_ok=True)
        for path, entry in entries.items():
            if entry == self.known.get(path):
                self.keep(path)
            else:
                with suppress(FileNotFoundError):
                    trees.copy(self.live / path, self.target / path, entry)

    def complete(self, repository: str) -> None:
        """Adds what git wrote meanwhile. It writes an object before the reference to it, and packs both before it deletes them."""
        if not self.is_directory(repository + "/objects"):
            return
        self.copy_at_rest(repository + "/packed-refs")
        # The second pass finds a pack that replaced objects during the first.
        for _ in range(2):
            for path, entry in trees.scan(self.live, self.lacks, repository + "/objects").items():
                if path not in self.listing and not is_git_lock(path):
                    self.listing[path] = entry
                    if entry.is_directory:
                        trees.make_directory(self.target / path, entry)
                    else:
                        self.copy_at_rest(path)
