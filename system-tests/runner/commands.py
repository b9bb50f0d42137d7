"""The command line of system-tests/run."""

import contextlib
import math
import os
import re
import signal
import sys
import time
from collections.abc import Mapping, Sequence
from pathlib import Path

import ledger
import listings
import needs
import schedule
from runs import Result, Runner, expanded
from suites import BadInput, Suite, read_suites
from worktree import NoRepository

USAGE = """\
usage: system-tests/run                               lists the suites with their time and needs
       system-tests/run SUITE [ARGUMENT...]           runs one; most suites take the names of their parts
       system-tests/run due [--minutes N] [SUITE...]  runs those whose files have changed since they passed, the oldest first
       system-tests/run due --list                    only prints them
       system-tests/run quick [SUITE...]              runs a sample of each suite, or of these, in at most 25 minutes

Whole runs are recorded in system-tests/passed.txt.
The suites reset the hosts of the lab that PLUMB_LAB names. Without it they get the lab "system-tests", which is removed afterwards.
due removes either lab before and after each suite.
Exit status: 0 none failed, 1 a suite failed, 5 bad input or the named suite lacks something. due and quick skip a suite that lacks something.
"""
OWN_LAB = "system-tests"
FAILED, BAD_INPUT, INTERRUPTED = 1, 5, 130


def main(top: Path, arguments: list[str]) -> int:
    # A suite has its own session, so the runner must pass these on. nohup still works.
    for number in signal.SIGINT, signal.SIGTERM, signal.SIGHUP:
        if number != signal.SIGHUP or signal.getsignal(number) != signal.SIG_IGN:
            signal.signal(number, signal.default_int_handler)
    try:
        return _dispatch(Runner(top, read_suites(top)), arguments)
    except BadInput as error:
        print(error, file=sys.stderr)
        return BAD_INPUT
    except KeyboardInterrupt:
        return INTERRUPTED


def _dispatch(runner: Runner, arguments: list[str]) -> int:
    owns_lab = not os.environ.get("PLUMB_LAB")
    os.environ.update(PLUMB_LAB=os.environ.get("PLUMB_LAB") or OWN_LAB, PLUMB_LAB_CLOSED="yes")
    match arguments:
        case []:
            return _list(runner)
        case ["-h" | "--help", *_] | ["due" | "quick", "-h" | "--help"]:
            print(USAGE, end="")
            return 0
        case ["due", "--list"]:
            return _list_due(runner)
    if jdk := needs.find_jdk(runner.top):
        os.environ["JAVA_HOME"] = jdk
    first, *rest = arguments
    if first == "due":
        return _due(runner, *_budget(rest))
    chosen = _named(runner, rest if first == "quick" else [first])
    try:
        return _summary({suite.name: runner.sample(suite) for suite in chosen}) if first == "quick" else _one(runner, chosen[0], rest)
    finally:
        if owns_lab:
            runner.remove_lab(chosen)


def _list(runner: Runner) -> int:
    listings.print_suites(runner.top, runner.entries())
    with contextlib.suppress(NoRepository):
        listings.print_uncovered(runner.coverage().uncovered())
    return 0


def _list_due(runner: Runner) -> int:
    try:
        coverage = runner.coverage()
    except NoRepository as error:
        print(f"It is unknown which suites are due: {error}")
        return 0
    listings.print_due(schedule.due(runner.entries(), coverage), len(runner.suites))
    listings.print_uncovered(coverage.uncovered())
    return 0


def _due(runner: Runner, seconds_left: float, names: list[str]) -> int:
    chosen = _named(runner, names)
    try:
        due = schedule.due([entry for entry in runner.entries() if entry.suite in chosen], runner.coverage())
    except NoRepository as error:
        raise BadInput(f"due needs a git clone: {error}") from error
    if not due:
        print("None of these suites is due." if names else "No suite is due.")
        return 0
    if runner.variations:
        print(f"due runs whole suites, so it ignores {', '.join(sorted(runner.variations))} in the environment.", flush=True)
    results = {}
    for entry in due:
        started = time.monotonic()
        results[entry.suite.name] = runner.due(entry, seconds_left)
        # In whole seconds, so that a suite as long as the budget still fits after one that was skipped.
        seconds_left -= int(time.monotonic() - started)
    return _summary(results)


def _one(runner: Runner, suite: Suite, arguments: list[str]) -> int:
    if missing := needs.missing(runner.top, suite, "" if arguments else suite.arguments):
        raise BadInput(f"The suite {suite.name} needs {', '.join(missing)}.")
    if not arguments:
        obstacle = _why_not_recorded(runner)
        if not obstacle:
            return _summary({suite.name: runner.whole(suite)})
        print(f"This run is not recorded in {ledger.FILE}: {obstacle}", flush=True)
    return 0 if runner.part(suite, arguments or expanded(suite.arguments)) else FAILED


def _why_not_recorded(runner: Runner) -> str:
    if runner.variations:
        return f"the environment has {', '.join(sorted(runner.variations))}"
    # An error in the ledger must show before a long run.
    runner.ledger.read()
    try:
        runner.coverage()
    except NoRepository as error:
        return str(error)
    return ""


def _budget(arguments: list[str]) -> tuple[float, list[str]]:
    """Returns the seconds of --minutes, and the other words."""
    seconds, names, words = math.inf, [], iter(arguments)
    for word in words:
        option, _, value = word.partition("=")
        if option == "--minutes":
            value = value or next(words, "")
            if not re.fullmatch(r"[1-9][0-9]{0,8}", value):
                raise BadInput(f"--minutes must be a positive integer, but is '{value}'.")
            seconds = int(value) * 60
        elif word.startswith("-"):
            raise BadInput(f"due takes either --list alone, or --minutes N and names of suites, but got {word}.")
        else:
            names.append(word)
    return seconds, names


def _named(runner: Runner, names: Sequence[str]) -> list[Suite]:
    """Returns these suites, or all."""
    if unknown := [name for name in names if name not in runner.suites]:
        raise BadInput(f"There is no suite {unknown[0]}. There are: {', '.join(runner.suites)}.")
    return [runner.suites[name] for name in names or runner.suites]


def _summary(results: Mapping[str, Result]) -> int:
    print()
    for name, result in results.items():
        print(f"{name:18} {result.text}")
    return FAILED if any(result.failed for result in results.values()) else 0
