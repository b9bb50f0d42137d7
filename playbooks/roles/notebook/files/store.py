"""One host's copy: its files, its history, and the record of the snapshot that the files equal."""
import json
import os
import time
from dataclasses import asdict, dataclass, field, replace
from pathlib import Path

import history
import trees
from capture import Capture
from history import History
from mirror import Mirror
from peers import Settings

# The clock of file times lags behind the system's.
CLOCK_LAG = 20_000_000


@dataclass(frozen=True, order=True)
class Head:
    """The newest snapshot of a copy. Of two copies, the one with the greater head is the newer."""

    # When its writer took over. It is negative for files that a host had before any writer.
    term: int = -(1 << 62)
    name: str = ""
    # Whether the notebook had ended, so that its host has nothing newer.
    final: bool = True
    digest: str = field(default=trees.digest({}), compare=False)
    size: int = field(default=0, compare=False)
    # For each former writer, its last snapshot that led to this one.
    ancestry: dict[str, str] = field(default_factory=dict, compare=False)
    lacks: dict[str, str] = field(default_factory=dict, compare=False)
    in_use: list[str] = field(default_factory=list, compare=False)
    # The archives of "incoming" that it includes.
    added: list[str] = field(default_factory=list, compare=False)

    @property
    def writer(self) -> str:
        return history.host_of(self.name)


class Store:
    def __init__(self, settings: Settings) -> None:
        self.host, self.top, self.state = settings.host, Path(settings.directory), settings.state
        self.files, self.aside, self.work = self.top / "files", self.state / "aside", self.state / "work"
        self.history = History(self.top, settings.days, settings.megabytes)
        self.head, self.writing, self.since = Head(), False, 0
        self.discarded: list[str] = []
        self.listing: trees.Listing = {}
        try:
            record = json.loads((self.state / "copy.json").read_text())
            self.head, self.writing, self.since, self.discarded = Head(**record["head"]), record["writing"], record["since"], record["discarded"]
        except FileNotFoundError:
            pass
        except (ValueError, KeyError, TypeError) as problem:
            print(f"{self.state}/copy.json is damaged, and is made again from the files: {problem}")

    def save(self) -> None:
        record = {"version": 1, "head": asdict(self.head), "writing": self.writing, "since": self.since, "discarded": self.discarded}
        with (self.state / "copy.new").open("w") as file:
            json.dump(record, file)
            file.flush()
            os.fsync(file.fileno())
        (self.state / "copy.new").rename(self.state / "copy.json")

    @property
    def snapshot(self) -> Path:
        return self.history.path / (self.head.name or "none")

    def has_files(self) -> bool:
        return bool(os.listdir(self.files))

    def archives(self) -> list[str]:
        return sorted(path.name for path in (self.top / "incoming").iterdir() if path.is_file())

    def leave_syncthing(self) -> None:
        """Takes over the directory as plumb 0.3 left it."""
        for index in self.state.glob("index-*"):
            trees.remove(self.files / ".stfolder")
            trees.remove(index)
        for name in ("cert.pem", "key.pem", "config.xml", "api"):
            (self.state / name).unlink(missing_ok=True)
        for path in (self.top / "versions").glob("*"):
            trees.move(path, self.state / "versions" / path.name)
        if (self.state / "versions").exists():
            self.history.add_extra(self.state / "versions", history.OLD_VERSIONS, self.host)
        for path in (self.top / "incoming").iterdir():
            if path.is_dir():
                self.history.add_extra(path, history.SET_ASIDE, self.host)

    def verify(self) -> None:
        """Reads the newest snapshot again. A standby that lacks a sound one offers its files, as older than those of any writer."""
        self.listing = trees.scan(self.snapshot)
        if self.writing or (self.head.name and self.snapshot.exists() and trees.digest(self.listing) == self.head.digest):
            return
        if self.head.name:
            self.history.drop(self.head.name)
        self.head, self.listing = Head(), {}
        if self.has_files():
            self.capture(replace(self.head, term=trees.last_modified(trees.scan(self.files, {})) // 10**9 - (1 << 60)))

    def capture(self, head: Head, thorough: bool = True) -> None:
        """Makes `head` the head, with a new snapshot if the files or its facts have changed."""
        started = time.time_ns() - CLOCK_LAG
        capture = Capture(self.files, self.snapshot, self.listing, self.work)
        capture.reveal_edits(self.since)
        if not thorough:
            capture.postpone_large_files()
        renewed = (head.term, head.added) != (self.head.term, self.head.added) or not self.snapshot.exists()
        if renewed or capture.changes() or capture.lacks != head.lacks or trees.digest(self.listing) != head.digest:
            capture.write()
            listing = trees.scan(self.work)
            digest = trees.digest(listing)
            if renewed or (digest, capture.lacks) != (head.digest, head.lacks):
                name = history.name_of(max([time.time(), *(history.time_of(last) + 1 for last in self.history.snapshots()[-1:])]), self.host)
                self.history.add(self.work, name)
                self.listing = listing
                head = replace(head, name=name, digest=digest, size=sum(entry.size for entry in listing.values()),
                               ancestry=head.ancestry | {self.host: name}, lacks=capture.lacks, in_use=capture.in_use)
        self.since = started
        if head != self.head:
            self.head, self.writing = head, not head.final
            self.save()

    def adopt(self, head: Head) -> None:
        """Makes another host's head the head. Unless this host has its snapshot, that is in the working directory."""
        if head.name != self.head.name:
            listing = trees.scan(self.work)
            if trees.digest(listing) != head.digest:
                raise OSError(f"the snapshot {head.name} arrived with other files, modes or times than {head.writer} gave it")
            self.history.add(self.work, head.name)
            self.listing = listing
        self.head, self.writing = head, False
        self.save()

    def mirror(self) -> None:
        if not self.head.name:
            return
        self.publish_aside()
        ancestors = [self.history.path / name for name in reversed(self.history.snapshots())
                     if name <= self.head.ancestry.get(history.host_of(name), "")]
        try:
            Mirror(self.files, self.snapshot, self.listing, ancestors, self.since, self.aside, self.state / "file").apply(self.head.lacks)
        finally:
            self.publish_aside()
        self.since = time.time_ns() - CLOCK_LAG

    def publish_aside(self) -> None:
        if self.aside.exists():
            self.history.add_extra(self.aside, history.SET_ASIDE, self.host)

    def discard(self, names: list[str]) -> None:
        if new := {name for name in names if "/" in name and history.is_valid(name)} - set(self.discarded):
            for name in new:
                self.history.drop(name)
            self.discarded = sorted({*self.discarded, *new})
            self.save()
