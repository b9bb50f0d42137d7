"""Decides which suites are due, and in which order."""

import math
from collections.abc import Iterable
from dataclasses import dataclass

from covers import Coverage
from ledger import Line
from suites import Suite


@dataclass(frozen=True)
class Entry:
    """A suite with its line of the ledger."""

    suite: Suite
    line: Line

    @property
    def seconds(self) -> int:
        """The measured time, or else the estimate."""
        return self.line.passed.seconds if self.line.passed else self.suite.minutes * 60

    @property
    def reason(self) -> str:
        """Why the suite is due, if it is."""
        return "failed" if self.line.failed else "changed" if self.line.passed else "no pass recorded"


def minutes(entries: Iterable[Entry]) -> int:
    return math.ceil(sum(entry.seconds for entry in entries) / 60)


def due(entries: Iterable[Entry], coverage: Coverage) -> list[Entry]:
    """Returns the due suites, the oldest first. A failed run counts for the age, so a broken suite waits for its turn like any other."""
    def is_due(entry: Entry) -> bool:
        digest, passed = coverage.digest(entry.suite), entry.line.passed
        return bool(entry.line.failed) or passed is None or passed.digest != digest

    return sorted(filter(is_due, entries), key=lambda entry: entry.line.last_run)


def time_limit(entry: Entry, seconds_left: float) -> float:
    """Returns when a suite counts as hanging. To stop a slow one at the end of the budget would waste its run."""
    return max(seconds_left, 2 * entry.seconds + 300)
