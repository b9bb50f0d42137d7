"""Decides which host is the writer, and what each host fetches. Only the writer makes snapshots; a standby follows the newest."""
import time
from dataclasses import asdict, replace

import history
import incoming
import trees
from container import Container
from peers import Message, Peers, Settings
from store import Head, Store

THOROUGH_EVERY, VERIFY_EVERY, RETRY_AFTER = 600, 30, 120


class Replica:
    """Only `report` can run beside another method."""

    def __init__(self, settings: Settings) -> None:
        self.settings, self.store, self.peers = settings, Store(settings), Peers(settings)
        self.notebook = Container(self.store.files, settings.home)
        self.reports: dict[str, Message] = {}
        # The last moment at which the live files were as this copy is.
        self.copied: float | None = None
        self.started, self.problem = False, ""
        self.next_verification = self.next_thorough = 0.0
        self.failed_at: dict[tuple[str, str], float] = {}

    def report(self) -> Message:
        store = self.store
        return {"head": asdict(store.head), "writing": store.writing, "copied": self.copied, "problem": self.problem, "started": self.started,
                "snapshots": store.history.snapshots(), "extras": store.history.extras(), "discarded": store.discarded,
                "archives": store.archives(), "reaches": sorted(self.reports)}

    def start(self) -> None:
        if self.started:
            return
        store = self.store
        store.leave_syncthing()
        # A notebook that is older than the record, as in an upgrade, has the live files.
        if not store.head.name and self.notebook.processes() and store.has_files():
            store.capture(Head(term=int(time.time()), final=False))
        store.verify()
        self.started = True

    def head_of(self, host: str) -> Head:
        return Head(**self.reports[host]["head"])

    def newest(self) -> Head:
        return max([self.store.head, *map(self.head_of, self.reports)])

    def other_writers(self) -> list[str]:
        return [host for host, report in self.reports.items() if report["writing"]]

    def is_replaced(self) -> bool:
        return self.newest() > self.store.head

    def step(self) -> None:
        """Makes one round."""
        store = self.store
        self.start()
        self.reports = self.peers.survey()
        due = bool(self.problem) or time.monotonic() > self.next_verification
        if due:
            store.verify()
            self.next_verification = time.monotonic() + VERIFY_EVERY
        try:
            self.act(due)
        except OSError as problem:
            # After other failures a standby's files can still equal an older snapshot, which tells them from this host's own.
            if store.head.name and (store.writing or trees.NO_SPACE in str(problem)):
                store.history.thin(store.head.name)
            raise
        if store.head.name:
            store.history.thin(store.head.name)
        self.complete_history()

    def act(self, compare_files: bool) -> None:
        store = self.store
        if store.writing and self.is_replaced():
            print(f"{self.newest().writer} has taken over the files")
            self.notebook.end()
            self.follow()
        elif store.writing:
            self.write(time.monotonic() > self.next_thorough)
        elif not self.notebook.processes():
            self.follow(compare_files)
        elif self.other_writers():
            raise OSError(f"a container here has the files mounted, but the notebook runs on {self.other_writers()[0]}. Stop that container")
        else:
            self.take_over()

    def write(self, thorough: bool = True, ended: bool = False) -> None:
        store, now = self.store, time.time()
        if not store.writing:
            return
        final = ended or not self.notebook.processes()
        if final and not store.has_files():
            # The directory was lost. A notebook leaves at least its own settings.
            store.adopt(replace(store.head, final=True))
            self.next_verification = 0
            return
        store.capture(replace(store.head, final=final), thorough or final)
        self.copied = now
        if thorough:
            self.next_thorough = time.monotonic() + THOROUGH_EVERY
        if not final:
            self.add_archives()

    def hand_over(self) -> None:
        """Ends the notebook, because another host starts it."""
        if self.store.writing:
            self.notebook.end()
            self.store.verify()
            self.write(ended=True)

    def follow(self, compare_files: bool = True) -> None:
        store, newest = self.store, self.newest()
        sources = sorted((host for host in self.reports if self.head_of(host) == newest), key=lambda host: host != newest.writer)
        if newest > store.head:
            self.fetch_head(newest, sources)
            compare_files = True
        if compare_files:
            store.mirror()
        if newest.final and newest.writer in (store.host, *self.reports):
            self.copied = time.time()
        elif newest.name:
            self.copied = max(self.copied or 0, history.time_of(newest.name), *(self.reports[host]["copied"] or 0 for host in sources))

    def fetch_head(self, head: Head, sources: list[str]) -> None:
        store = self.store
        if not history.is_valid(head.name):
            raise OSError(f"{sources[0]} offers a snapshot with the invalid name {head.name!r}")
        for host in sources:
            try:
                if head.name != store.head.name:
                    trees.require_space(store.state, 2 * max(0, head.size - store.head.size))
                    self.fetch(host, head.name)
                store.adopt(head)
                return
            except OSError:
                if host == sources[-1]:
                    raise

    def fetch(self, host: str, name: str, *options: str) -> None:
        """Fetches an entry of the history into the working directory, with hard links into its neighbours."""
        own = self.store.history.snapshots()
        near = [other for other in own if other >= name][:1] + [other for other in own if other < name][-1:]
        links = [f"--link-dest={self.store.history.path / other}" for other in near if "/" not in name]
        self.peers.fetch(host, f"history/{name}/", self.store.work, *links, *options)

    def require_newest_copy(self) -> None:
        """Fails unless the newest copy on a running host is among those that answer."""
        hosts, newest = self.settings.addresses, self.newest()
        silent = [host for host in hosts if host != self.store.host and host not in self.reports]
        if 2 * len(silent) > len(hosts):
            raise OSError(f"{', '.join(silent)} may have newer files, but notebook-sync does not answer there. "
                          "Start these hosts or remove them from the inventory, and run plumb up")
        if not newest.final and newest.writer in silent and self.peers.is_up(newest.writer):
            raise OSError(f"{newest.writer} has newer files, but notebook-sync does not answer there. Run plumb up, or power that host off")
        for host, report in self.reports.items():
            if not report["started"] and not report["problem"] and newest.term < 0:
                raise OSError(f"{host} is still reading its files")

    def take_over(self) -> None:
        """Makes this host the writer, with the newest files."""
        store = self.store
        self.reports = self.peers.survey()
        self.require_newest_copy()
        for host in self.other_writers():
            # A writer that was replaced steps down by itself.
            if self.head_of(host).term == self.newest().term:
                self.reports[host] = self.peers.ask(host, "hand-over", 60)
        if store.writing and not self.is_replaced():
            if store.has_files():
                return
            self.write(ended=True)
        newest = self.newest()
        if newest.writer in self.reports and trees.NO_SPACE in newest.lacks.values():
            raise OSError(f"{newest.writer} has files that it cannot copy, because its disk is full. Free some space there")
        store.verify()
        self.follow()
        store.capture(replace(store.head, term=max(int(time.time()), newest.term + 1), final=False))
        print(f"this host now has the live files, continuing from {newest.name or 'an empty directory'}")
        try:
            self.add_archives()
        except OSError as problem:
            # A damaged archive must not keep the notebook down. The next round tries again.
            self.problem = str(problem)

    def set_aside(self, names: list[str]) -> None:
        """Takes entries out of the home directory, for a notebook that does not start with them."""
        store = self.store
        if not names or set(names) - {path.name for path in store.files.iterdir()}:
            raise OSError(f"name entries of {store.files}, such as .local")
        self.take_over()
        self.notebook.end()
        for name in names:
            trees.move(store.files / name, store.aside / name)
        store.publish_aside()
        store.capture(replace(store.head, final=True))

    def add_archives(self) -> None:
        store = self.store
        offered = {name: host for host, report in self.reports.items() for name in report["archives"]} | dict.fromkeys(store.archives(), store.host)
        for name in sorted(offered.keys() - set(store.head.added)):
            archive = store.state / "archive"
            try:
                self.peers.fetch(offered[name], f"incoming/{name}", archive)
                incoming.add(archive, store.files, store.work, store.aside)
            except OSError as problem:
                raise OSError(f"cannot add {store.top}/incoming/{name} of {offered[name]}: {problem}") from problem
            finally:
                archive.unlink(missing_ok=True)
                store.publish_aside()
            store.capture(replace(store.head, added=[*store.head.added, name]))

    def complete_history(self) -> None:
        """Fetches one entry that this host lacks from each other host, so that the notebook has the history wherever it runs."""
        store = self.store
        for name in set(store.archives()) & set(store.head.added):
            (store.top / "incoming" / name).unlink()
        store.discard([name for report in self.reports.values() for name in report["discarded"]])
        self.failed_at = {entry: moment for entry, moment in self.failed_at.items() if time.monotonic() < moment + RETRY_AFTER}
        for host, report in self.reports.items():
            extras = set(filter(history.is_valid, report["extras"])) - {*store.history.extras(), *store.discarded}
            missing = [*store.history.missing(report["snapshots"], store.head.name), *sorted(extras)]
            for name in [name for name in missing if (host, name) not in self.failed_at][-1:]:
                try:
                    self.fetch(host, name)
                    store.history.add(store.work, name)
                except OSError as problem:
                    # That host may just have removed it.
                    self.failed_at[host, name] = time.monotonic()
                    print(f"cannot fetch {name} yet: {problem}")

    def export(self) -> Message:
        """Puts the live files of this moment into a directory of their own, for a backup."""
        store, notes = self.store, []
        self.reports = self.peers.survey()
        self.require_newest_copy()
        store.verify()
        self.write()
        for host in self.other_writers():
            self.reports[host] = self.peers.ask(host, "snapshot", 3600)
        head = self.newest()
        holders = [host for host in self.reports if self.head_of(host) == head] + [store.host] * (store.head == head)
        trees.remove(store.state / "export")
        if head.name:
            # By content, so that a damaged file of this host stays out.
            self.fetch(head.writer if head.writer in holders else holders[0], head.name, "--checksum")
            if trees.digest(trees.scan(store.work)) != head.digest:
                raise OSError(f"the snapshot {head.name} was changed while it was read. Try again")
            store.work.rename(store.state / "export")
        else:
            (store.state / "export").mkdir()
        if not head.final and head.writer not in holders:
            notes.append(f"It lacks what was saved after the snapshot {head.name}: {head.writer} is down.")
        for host, report in (self.reports | {store.host: self.report()}).items():
            notes += [f"It lacks the archive incoming/{name} of {host}, which waits for the notebook." for name in report["archives"] if name not in head.added]
        notes += [f"It lacks the current {path!r}: {reason}." for path, reason in head.lacks.items()]
        notes += [f"{path!r} was in use, so its copy can mix several moments." for path in head.in_use]
        return {"notes": notes}
