"""Runs suites: whole, in part, or their samples. Only a whole run is recorded."""

import math
import os
import shlex
import subprocess
import time
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path

import ledger
import needs
import processes
import schedule
from covers import Coverage
from suites import Suite

# With one of these variables, a script runs less, or something else, than its suite stands for.
VARIATIONS = {"ATTEMPTS", "COMMANDS", "KILLS", "LONGEST_GAP", "ONLY", "PLUMB", "SAMPLE", "SEED", "SOON", "STACK", "TASKS", "TRIES"}


@dataclass(frozen=True)
class Result:
    text: str
    failed: bool = False


class Runner:
    def __init__(self, top: Path, suites: Mapping[str, Suite]) -> None:
        self.top, self.suites = top, suites
        self.ledger = ledger.Ledger(top, suites)
        self.variations = VARIATIONS.union(*(suite.settings for suite in suites.values())) & os.environ.keys()

    def coverage(self) -> Coverage:
        return Coverage(self.top, self.suites.values())

    def entries(self) -> list[schedule.Entry]:
        return [schedule.Entry(self.suites[name], line) for name, line in self.ledger.read().items()]

    def part(self, suite: Suite, arguments: Sequence[str]) -> bool:
        return processes.run(self._command(suite, arguments), os.environ)

    def sample(self, suite: Suite) -> Result:
        if suite.sample is None:
            return Result("skipped: it has no sample")
        if missing := needs.missing(self.top, suite, suite.sample):
            return Result(f"skipped: it needs {', '.join(missing)}")
        return _result(*self._timed(suite, suite.sample, os.environ | suite.settings))

    def whole(self, suite: Suite, limit: float = math.inf) -> Result:
        before = self.coverage()
        digest, commit = before.digest(suite), before.tree.commit(ignored=ledger.FILE)
        environment = {name: value for name, value in os.environ.items() if name not in self.variations}
        # Some suites use the jar without the launcher, and would test an old one. The build is not part of a suite's time.
        uses_plumb = any(name.startswith("src/main/") for name in before.files(suite))
        if uses_plumb and not processes.run([str(self.top / "plumb"), "--version"], environment):
            return Result("FAILED: plumb does not build", failed=True)
        passed, seconds = self._timed(suite, suite.arguments, environment, limit)
        if passed and self.coverage().digest(suite) != digest:
            return Result(f"passed in {seconds} s, but is not recorded: its files changed while it ran")
        self.ledger.record(suite.name, ledger.Pass(commit, ledger.now(), seconds, digest) if passed else None)
        return _result(passed, seconds)

    def due(self, entry: schedule.Entry, seconds_left: float) -> Result:
        """Runs a due suite on a new lab, if it can run here and fits."""
        suite = entry.suite
        if missing := needs.missing(self.top, suite, suite.arguments):
            return Result(f"skipped: it needs {', '.join(missing)}")
        if entry.seconds > seconds_left:
            return Result(f"did not fit: it takes {schedule.minutes([entry])} min")
        # In advance, so that a suite that hangs until the runner is killed is not the first one again.
        self.ledger.record(suite.name, None)
        self.remove_lab([suite])
        try:
            return self.whole(suite, schedule.time_limit(entry, seconds_left))
        finally:
            self.remove_lab([suite])

    def remove_lab(self, suites: Sequence[Suite]) -> None:
        """Removes the lab, if one of these suites can have used it."""
        if any("lab" in suite.needs and not needs.missing(self.top, suite, "") for suite in suites):
            subprocess.run([self.top / "lab/lab", "down", "--forget"], stdout=subprocess.DEVNULL, check=False)

    def _timed(self, suite: Suite, arguments: str, environment: Mapping[str, str], limit: float = math.inf) -> tuple[bool, int]:
        print(f"\n== {suite.name} {arguments}".rstrip(), flush=True)
        started = time.monotonic()
        passed = processes.run(self._command(suite, expanded(arguments)), environment, self.top, limit)
        return passed, math.ceil(time.monotonic() - started)

    def _command(self, suite: Suite, arguments: Sequence[str]) -> list[str]:
        return [str(self.top / suite.script), *shlex.split(suite.command)[1:], *arguments]


def expanded(arguments: str) -> list[str]:
    return [os.path.expandvars(word) for word in shlex.split(arguments)]


def _result(passed: bool, seconds: int) -> Result:
    return Result(f"{'passed' if passed else 'FAILED'} in {seconds} s", failed=not passed)
