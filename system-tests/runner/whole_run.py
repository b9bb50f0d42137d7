"""system-tests/run all: runs the jobs that have not passed yet, side by side."""

import argparse
import contextlib
import hashlib
import os
import shutil
import time
from collections.abc import Sequence
from pathlib import Path

from processes import (
    Process,
    identity,
    layers_of,
    stop_survivor,
    take_down,
    uninterrupted,
)
from progress import Progress, Result
from suites import Job, Suites
from tools import CACHE, Tools

# With one of these variables, a script runs less, or something else, than its job stands for.
VARIATIONS = {"ATTEMPTS", "CLONE", "ONLY", "PLUMB", "PLUMB_PROGRAMS", "PLUMB_TURN", "SEED", "STACK", "TASKS", "TRIES", "VERIFY_OPTIONS"}
HANGING_SECONDS = 2 * 3600


def lab_name(top: Path, name: str) -> str:
    """Each checkout has its own labs."""
    return f"t{hashlib.sha256(bytes(top)).hexdigest()[:4]}-{name}"


class WholeRun:
    def __init__(self, top: Path, suites: Suites, options: argparse.Namespace) -> None:
        self.top, self.suites, self.options = top, suites, options
        self.jobs = list({job.name: job for name in options.names for job in suites.named(name)}.values()) or suites.jobs
        self.progress = Progress(top, CACHE / lab_name(top, "run"))
        self.tree = self.progress.tree()
        # The input that has failed may be in another third.
        options.every_input |= any(result.every_input and not result.passed for result in self.progress.results.values())
        self.running: list[Process] = []
        self.not_run: dict[str, str] = {}

    def run(self) -> bool:
        for note in self.progress.directory.glob("*.pid"):
            stop_survivor(note)
        waiting = [job for job in self.jobs if not self._has_passed(job)]
        turn = {} if self.options.every_input else {"PLUMB_TURN": str(self.progress.number % 3)}
        inputs = {"PLUMB_SEED": str(self.progress.number)} | turn
        print(f"{len(waiting)} of {len(self.jobs)} jobs are to run, with {' '.join(map('='.join, inputs.items()))}. Logs: {self.progress.directory}", flush=True)
        tools = Tools(self.top, waiting, {name: value for name, value in os.environ.items() if name not in VARIATIONS} | inputs)
        self.not_run = {job.name: f"it needs {missing}" for job in waiting if (missing := tools.missing(job))}
        self._drop_layers_unless(self.tree)
        try:
            self._work([job for job in waiting if job.name not in self.not_run], tools)
        finally:
            # A second Ctrl-C cuts only one step short.
            with contextlib.ExitStack() as steps:
                steps.callback(self._print_summary)
                for process in self.running:
                    print(f"{time.strftime('%T')} stopping {process.job.name}", flush=True)
                    steps.callback(self._clean_up, process)
        passed = all(map(self._has_passed, self.jobs))
        if all(map(self._has_passed, self.suites.jobs)):
            self.progress.begin_next_run()
            self._drop_layers_unless("")
        return passed

    def _work(self, waiting: list[Job], tools: Tools) -> None:
        while waiting or self.running:
            taken = {process.job.lab for process in self.running} - {""}
            ready = [job for job in waiting if job.lab not in taken]
            if ready and len(self.running) < self.options.labs:
                waiting.remove(ready[0])
                self._start(ready[0], tools)
            elif ended := [process for process in self.running if process.child.poll() is not None or process.seconds > HANGING_SECONDS]:
                self._end(ended[0], len(waiting) + len(self.running) - 1)
            else:
                time.sleep(0.1)

    def _start(self, job: Job, tools: Tools) -> None:
        free = {lab_name(self.top, str(number)) for number in range(self.options.labs)} - {process.lab for process in self.running}
        lab = lab_name(self.top, job.lab) if job.lab else min(free)
        # A runner that was killed has left its hosts.
        take_down(self.top, job, lab, forget=not job.lab)
        print(f"{time.strftime('%T')} started {job.name}", flush=True)
        with self._log(job).open("w") as log, uninterrupted():
            self.running.append(Process(job, tools, lab, log))
        self._log(job).with_suffix(".pid").write_text(identity(self.running[-1].child.pid))

    def _end(self, process: Process, left: int) -> None:
        status = process.child.poll()
        tree = self.tree if self.progress.tree() == self.tree else "edited"
        self.progress.record(process.job.name, Result(status == 0, process.seconds, tree, self.options.every_input))
        word = {0: "passed", None: "HANGS"}.get(status, "FAILED")
        print(f"{time.strftime('%T')} {word:7} {process.job.name} after {process.seconds} s; {left} to go", flush=True)
        self._clean_up(process)
        self.running.remove(process)

    def _clean_up(self, process: Process) -> None:
        try:
            process.stop()
        finally:
            take_down(self.top, process.job, process.lab, forget=not process.job.lab)

    def _drop_layers_unless(self, tree: str) -> None:
        """A layer has what the plumb of one tree has made."""
        origin = self.progress.directory / "layers"
        if not origin.exists() or origin.read_text() != tree:
            for lab in {job.lab for job in self.suites.jobs if job.lab}:
                shutil.rmtree(layers_of(lab_name(self.top, lab)), ignore_errors=True)
        origin.write_text(tree)

    def _has_passed(self, job: Job) -> bool:
        return not self._problem(job)

    def _problem(self, job: Job) -> str:
        result = self.progress.results.get(job.name)
        if job.name in self.not_run or not result:
            return f"NOT RUN {job.name}: {self.not_run.get(job.name, 'the run was interrupted')}"
        if not result.passed:
            return f"FAILED  {job.name}: {self._log(job)}"
        if result.tree != self.tree and not self.options.keep_passed:
            return f"NOT RUN {job.name}: files have changed since it started"
        return f"NOT RUN {job.name}: it had a third of its inputs" if self.options.every_input and not result.every_input else ""

    def _log(self, job: Job) -> Path:
        return self.progress.directory / f"{job.name}.log"

    def _passes(self, jobs: Sequence[Job]) -> list[Result]:
        return [self.progress.results[job.name] for job in jobs if self._has_passed(job)]

    def _print_summary(self) -> None:
        print(f"\n{'suite':16}passed    minutes")
        for suite in dict.fromkeys(job.suite for job in self.jobs):
            jobs = self.suites.named(suite)
            print(f"{suite:16}{len(self._passes(jobs)):2} of {len(jobs):<2} {sum(result.seconds for result in self._passes(jobs)) / 60:8.1f}")
        print("", *(f"left out: {name}: {reason}" for name, reason in self.suites.left_out.items()), *filter(None, map(self._problem, self.jobs)), sep="\n")
        passes = self._passes(self.suites.jobs)
        older = sum(result.tree != self.tree for result in passes)
        print(f"{len(passes)} of {len(self.suites.jobs)} jobs have passed{f', {older} of them before the last edit' if older else ''}.", flush=True)
