"""Makes a host's files equal to a snapshot, and sets aside what only that host has."""
from collections.abc import Collection
from dataclasses import dataclass
from pathlib import Path

import trees
from capture import is_git_lock
from trees import Entry, Listing


@dataclass
class Mirror:
    files: Path
    snapshot: Path
    wanted: Listing
    # The snapshots that led to this one, newest first. What they have was changed or deleted on purpose.
    ancestors: list[Path]
    # When the files last equalled a snapshot. The size and time of a file that was touched since then prove nothing.
    since: int
    aside: Path
    temporary: Path

    def apply(self, untouched: Collection[str]) -> None:
        unreadable: dict[str, str] = {}
        present = trees.scan(self.files, unreadable)
        for path, entry in reversed(list(present.items())):
            if untouched and trees.is_within(path, untouched):
                continue
            if path in unreadable or not self.stays(path, entry):
                self.take_away(path, entry, path in unreadable)
                del present[path]
        for path, entry in self.wanted.items():
            if untouched and trees.is_within(path, untouched) and (path in present or trees.is_within(path, unreadable)):
                continue
            if present.get(path) != entry:
                self.put(path, entry)

    def stays(self, path: str, entry: Entry) -> bool:
        wanted = self.wanted.get(path)
        if entry.is_directory:
            return wanted is not None and wanted.is_directory
        return entry == wanted and (entry.changed < self.since or self.is_in(self.snapshot, path))

    def is_in(self, snapshot: Path, path: str) -> bool:
        try:
            return trees.same_content(self.files / path, snapshot / path)
        except PermissionError:
            return False

    def is_known(self, path: str, entry: Entry) -> bool:
        for snapshot in self.ancestors:
            if trees.entry_at(snapshot / path) == entry:
                return entry.changed < self.since or self.is_in(snapshot, path)
        return is_git_lock(path) or self.is_in(self.snapshot, path)

    def take_away(self, path: str, entry: Entry, unreadable: bool) -> None:
        place = self.files / path
        trees.unlock(place.parent)
        if entry.is_directory:
            trees.unlock(place)
            if unreadable or trees.scan(place):
                trees.move(place, self.aside / path)
            else:
                trees.remove(place)
        elif self.is_known(path, entry):
            place.unlink()
        else:
            trees.move(place, self.aside / path)

    def put(self, path: str, entry: Entry) -> None:
        place = self.files / path
        trees.unlock(place.parent)
        if entry.is_directory:
            trees.make_directory(place, entry)
        else:
            self.temporary.unlink(missing_ok=True)
            trees.copy(self.snapshot / path, self.temporary, entry)
            self.temporary.rename(place)
