"""Reads and writes passed.txt, which has the last whole run of each suite."""

import fcntl
import os
import re
from collections.abc import Collection
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path

from suites import BadInput

FILE = "system-tests/passed.txt"
HEAD = """\
# Written by system-tests/run: the last whole run of each suite that passed. Commit it with your work.
# A commit with + had uncommitted edits. The digest is of the covered files. "failed" is a later run that did not pass.
"""
ROW = "{:18} {:10} {:20} {:>7}  {:16}  {}\n"
DATE = r"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ"
LINE = re.compile(rf"(\S+) +(?:(\S+) +({DATE}) +(\d+) +(\w+)|- +- +- +-) +(?:({DATE})|-)")


@dataclass(frozen=True)
class Pass:
    commit: str
    date: str
    seconds: int
    digest: str


@dataclass(frozen=True)
class Line:
    """What is known of a suite. Dates are in UTC, and sort as strings; an empty one is never."""

    passed: Pass | None = None
    failed: str = ""

    @property
    def last_run(self) -> str:
        return self.failed or (self.passed.date if self.passed else "")

    def merged(self, other: "Line") -> "Line":
        passed = max(filter(None, [self.passed, other.passed]), key=lambda each: each.date, default=None)
        return Line(passed, max(self, other, key=lambda line: line.last_run).failed)


def now() -> str:
    return datetime.now(UTC).strftime("%Y-%m-%dT%H:%M:%SZ")


class Ledger:
    def __init__(self, top: Path, suites: Collection[str]) -> None:
        self.file, self.suites = top / FILE, suites

    def read(self) -> dict[str, Line]:
        """Returns a line for each suite. After a merge, the file can have several."""
        lines = dict.fromkeys(self.suites, Line())
        for number, text in enumerate(self.file.read_text().splitlines() if self.file.exists() else [], 1):
            if not text.strip() or text.startswith("#"):
                continue
            if not (found := LINE.fullmatch(text.strip())):
                raise BadInput(f"{FILE}:{number}: The runner did not write this line. Delete it; its suite is then due.")
            name, commit, date, seconds, digest, failed = found.groups("")
            if name in lines:
                lines[name] = lines[name].merged(Line(Pass(commit, date, int(seconds), digest) if date else None, failed))
        return lines

    def record(self, suite: str, passed: Pass | None) -> None:
        """Records a run. One that did not pass keeps the last one that did."""
        # Runners with different labs can share a checkout.
        lock = os.open(self.file.parent, os.O_RDONLY)
        try:
            fcntl.flock(lock, fcntl.LOCK_EX)
            lines = self.read()
            lines[suite] = Line(passed) if passed else Line(lines[suite].passed, now())
            rows = [_row(name, lines[name]) for name in sorted(lines) if lines[name].last_run]
            new = self.file.with_suffix(".new")
            new.write_text(HEAD + ROW.format("# suite", "commit", "date", "seconds", "digest", "failed") + "".join(rows))
            new.replace(self.file)
        finally:
            os.close(lock)


def _row(name: str, line: Line) -> str:
    passed = line.passed
    columns = [passed.commit, passed.date, str(passed.seconds), passed.digest] if passed else ["-"] * 4
    return ROW.format(name, *columns, line.failed or "-")
