"""What has changed on a host between two looks, and when, by the host's own records."""

import json
import re
import time
from collections import defaultdict
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from pathlib import Path, PurePosixPath

from observe import Host, is_service

TRACES = Path(__file__).with_name("traces.sh").read_text()
# How long the reader of inotify may wait for a processor.
LATE = 0.1
Span = tuple[float, float]


@dataclass(frozen=True)
class Change:
    """It has happened in one of the `spans`."""

    kind: str
    name: str
    verb: str
    spans: list[Span]

    def __str__(self) -> str:
        return f"the {self.kind} {self.name} was {self.verb}"


class Look:
    def __init__(self, host: Host, since: float | None = None) -> None:
        self.host, self.time = host, time.time()
        self.records: dict[str, list[list[str]]] = defaultdict(list)
        for line in host.run(TRACES, f"{since or self.time:.3f}").splitlines():
            kind, *fields = line.split("\t")
            self.records[kind].append(fields)
        self.ctimes = {path: float(ctime) for path, ctime, _ in self.records["file"]}
        self.directories = [path for path, _, status in self.records["file"] if status.startswith("d ")]
        self.dpkg = [((float(second), float(second) + 1), line) for second, line in self.records["dpkg"]]
        self.journal = [json.loads(entry) for entry, in self.records["journal"]]

    def changes_since(self, before: "Look", removed: dict[str, float]) -> Iterator[Change]:
        files = dict(_compare(before._files(), self._files()))
        # The time of a directory is that of its last entry, which speaks for both.
        parents = {str(PurePosixPath(path).parent) for path in files}
        for path, verb in files.items():
            if verb == "changed" or path not in parents:
                # A file goes with a directory that is moved away.
                gone = [(removed[each] - LATE, removed[each]) for each in (path, *map(str, PurePosixPath(path).parents)) if each in removed]
                yield Change("file", path, verb, gone if verb == "removed" else [(self.ctimes[path], self.ctimes[path])])
        for kind, databases in (("user", ("passwd", "shadow", "group")), ("group", ("group",))):
            for name, verb in _compare(before._by_name(kind), self._by_name(kind)):
                logged = [_moment(entry) for entry in self.journal if "UNIT" not in entry and name in words(str(entry["MESSAGE"]))]
                yield Change(kind, name, verb, logged or [(self.ctimes[f"/etc/{each}"],) * 2 for each in databases])
        for name, verb in _compare(before._by_name("package"), self._by_name("package")):
            yield Change("package", name, verb, [span for span, line in self.dpkg if re.search(rf" (install|upgrade|configure|remove|purge) {re.escape(name)}:", line)])
        # A job has an entry for its beginning and one for its end.
        for entry in {(entry["_BOOT_ID"], entry["JOB_ID"]): entry for entry in reversed(self.journal) if is_service(entry.get("UNIT", ""))}.values():
            yield Change("unit", entry["UNIT"], "stopped, restarted or reloaded", [_moment(entry)])

    def with_dependencies(self, names: set[str]) -> set[str]:
        """Adds what these packages need, and the others of their sources, whose versions must be equal."""
        providers, needs, sources = defaultdict(set), {}, {}
        for name, _, source, provides, depends in self.records["package"]:
            needs[name], sources[name] = _packages(depends), source
            for each in {name} | _packages(provides):
                providers[each].add(name)
        found: set[str] = set()
        pending = list(names)
        while pending:
            for name in providers[pending.pop()] - found:
                found.add(name)
                pending += needs[name]
        built = {sources[name] for name in found}
        return names | {name for name, source in sources.items() if source in built}

    def leaders(self, unit: str) -> set[str]:
        """Returns the names of a unit, and those of the units whose restart or reload it follows."""
        names = self.host.run('systemctl show --value -p Id,Names,PartOf,BindsTo,Requires,ReloadPropagatedFrom -- "$1"', unit).split()
        return {*names, *(name.removesuffix(".service") for name in names)}

    def targets(self, paths: Iterable[str]) -> dict[str, str]:
        """Returns where the links in each path lead."""
        given = sorted(paths)
        return dict(zip(given, self.host.run('realpath -mz -- "$@"', *given).split("\0"))) if given else {}

    def _files(self) -> dict[str, list[str]]:
        digests = self._by_name("digest")
        return {path: [status, *digests.get(path, [])] for path, _, status in self.records["file"]}

    def _by_name(self, kind: str) -> dict[str, list[str]]:
        found = defaultdict(list)
        for name, value, *_ in self.records[kind]:
            found[name].append(value)
        return dict(found)


def words(text: str) -> set[str]:
    return {word.rstrip(".") for word in re.findall(r"[\w.+@-]+", text)}


def _packages(field: str) -> set[str]:
    return set(re.findall(r"(?:^|[,|]) *([a-z0-9][a-z0-9.+-]+)", field))


def _moment(entry: dict[str, str]) -> Span:
    seconds = int(entry.get("_SOURCE_REALTIME_TIMESTAMP") or entry["__REALTIME_TIMESTAMP"]) / 1e6
    return seconds, seconds


def _compare(before: dict[str, list[str]], after: dict[str, list[str]]) -> Iterator[tuple[str, str]]:
    for name in sorted(before.keys() | after.keys()):
        if before.get(name) != after.get(name):
            yield name, "added" if name not in before else "removed" if name not in after else "changed"
