"""Runs the jobs of a group that have not passed yet, side by side."""

import argparse
import contextlib
import hashlib
import os
import shutil
import time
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
from schedule import next_job
from suites import BadInput, Job, Suites
from tools import CACHE, Tools

# With one of these variables, a script runs less, or something else, than its job stands for.
VARIATIONS = {"ATTEMPTS", "ONLY", "PLUMB", "PLUMB_PROGRAMS", "SEED", "STACK", "TASKS", "TRIES", "VERIFY_OPTIONS"}
HANGING_SECONDS = 2 * 3600


def lab_name(top: Path, name: str) -> str:
    """Each checkout has its own labs."""
    return f"t{hashlib.sha256(bytes(top)).hexdigest()[:4]}-{name}"


class WholeRun:
    def __init__(self, top: Path, suites: Suites, group: str, options: argparse.Namespace) -> None:
        self.top, self.suites, self.options, self.group = top, suites, options, suites.of_group(group)
        self.jobs = [job for job in self.group if not options.names or any(job in suites.named(name) for name in options.names)]
        if not self.jobs:
            raise BadInput(f"The group {group} has no such job. To list them: system-tests/run")
        self.progress = Progress(top, CACHE / lab_name(top, "run"))
        self.tree, self.started = self.progress.tree(), time.monotonic()
        self.running: list[Process] = []
        self.not_run: dict[str, str] = {}

    def run(self) -> bool:
        for note in self.progress.directory.glob("*.pid"):
            stop_survivor(note)
        waiting = [job for job in self.jobs if not self._has_passed(job)]
        print(f"{len(waiting)} of {len(self.jobs)} jobs are to run. Logs: {self.progress.directory}", flush=True)
        tools = Tools(self.top, waiting, {name: value for name, value in os.environ.items() if name not in VARIATIONS})
        self.not_run = {job.name: f"it needs {missing}" for job in waiting if (missing := tools.missing(job))}
        self._drop_layers_unless(self.tree)
        try:
            self._work([job for job in waiting if job.name not in self.not_run], tools)
        finally:
            # A second Ctrl-C cuts only one step short.
            with contextlib.ExitStack() as steps:
                steps.callback(self._print_summary, len(self.jobs) - len(waiting))
                for process in self.running:
                    print(f"{time.strftime('%T')} stopping {process.job.name}", flush=True)
                    steps.callback(self._clean_up, process)
        passed = all(map(self._has_passed, self.jobs))
        for job in filter(self._has_passed, self.jobs if self.options.record else []):
            self.suites.record(job, max(1, round(self.progress.results[job.name].seconds / 60)))
        if all(map(self._has_passed, self.group)):
            self.progress.forget({job.name for job in self.group})
            self._drop_layers_unless("")
        return passed

    def _work(self, waiting: list[Job], tools: Tools) -> None:
        while waiting or self.running:
            if len(self.running) < self.options.labs and (job := next_job(waiting, (process.job for process in self.running))):
                waiting.remove(job)
                self._start(job, tools)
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
        self.progress.record(process.job.name, Result(status == 0, process.seconds, tree))
        word = {0: "passed", None: "HANGS"}.get(status, "FAILED")
        print(f"{time.strftime('%T')} {word:7} {process.job.name} after {process.seconds} s (recorded: {process.job.minutes} min); {left} to go", flush=True)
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
        return "" if result.tree == self.tree or self.options.keep_passed else f"NOT RUN {job.name}: files have changed since it started"

    def _log(self, job: Job) -> Path:
        return self.progress.directory / f"{job.name}.log"

    def _print_summary(self, earlier: int) -> None:
        print("", *filter(None, map(self._problem, self.jobs)), sep="\n")
        passes = [self.progress.results[job.name] for job in self.group if self._has_passed(job)]
        older = sum(result.tree != self.tree for result in passes)
        print(f"{len(passes)} of {len(self.group)} jobs have passed{f', {older} of them before the last edit' if older else ''}.",
              f"This command took {(time.monotonic() - self.started) / 60:.0f} minutes{f', without {earlier} earlier passes' if earlier else ''}.", flush=True)
