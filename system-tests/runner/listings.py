"""Prints the suites, and those that are due."""

import math
import textwrap
from collections.abc import Sequence
from pathlib import Path

import needs
from schedule import Entry, minutes

GOAL_MINUTES = 8 * 60


def print_suites(top: Path, entries: Sequence[Entry]) -> None:
    def row(name: str, time: int | str, measured: str, needed: str, about: str) -> None:
        print(f"{name:18} {time:>7}  {measured:10}  {needed:26} {about}")

    row("suite", "minutes", "measured", "needs", "shows")
    for entry in entries:
        suite, passed = entry.suite, entry.line.passed
        missing = ", ".join(needs.missing(top, suite, suite.arguments))
        about = f"{suite.about} (missing here: {missing})" if missing else suite.about
        row(suite.name, minutes([entry]), passed.date[:10] if passed else "no", ", ".join(suite.needs), about)
    row("quick", math.ceil(sum(entry.suite.seconds for entry in entries) / 60), "no", "", "the samples")
    total, measured = minutes(entries), [entry for entry in entries if entry.line.passed]
    print(f"\nAll {len(entries)} suites take {total} min: {minutes(measured)} measured in {len(measured)} of them, and {total - minutes(measured)} estimated.")
    if total > GOAL_MINUTES:
        print(f"That is {total - GOAL_MINUTES} min more than the goal of {GOAL_MINUTES}.")


def print_due(due: Sequence[Entry], count: int) -> None:
    if not due:
        print("No suite is due.")
        return
    measured = minutes(entry for entry in due if entry.line.passed)
    print(f"Due: {len(due)} of {count} suites, {minutes(due)} min ({measured} measured; ~ is an estimate). Run: system-tests/run due --minutes 60")
    for reason in dict.fromkeys(entry.reason for entry in due):
        names = [f"{entry.suite.name}({'' if entry.line.passed else '~'}{minutes([entry])})" for entry in due if entry.reason == reason]
        print(textwrap.fill(f"  {reason}: {' '.join(names)}", 120, subsequent_indent="    ", break_on_hyphens=False))


def print_uncovered(files: Sequence[str]) -> None:
    if files:
        more = f" and {len(files) - 5} more" if len(files) > 5 else ""
        print(f"No suite covers {', '.join(files[:5])}{more}. Extend `covers` in suites.toml.")
