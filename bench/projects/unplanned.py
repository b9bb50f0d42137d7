"""The host as the oracle of a plan: each of its changes needs a task of the plan that can have made it. lives.md has the rules."""

import json
import posixpath
import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any

from traces import Change, Look, Span, words
from verdicts import Faults

Result = dict[str, Any]
# The kernel takes the times of files from a clock that is up to a tick behind.
TICK = 0.01
OF_FILES = {"assemble", "blockinfile", "copy", "file", "get_url", "ini_file", "lineinfile", "replace", "template", "unarchive"}
OF_PACKAGES = {"apt", "package"}
# A plan cannot say more of these than that they run.
OF_PROGRAMS = {"command", "raw", "reboot", "script", "shell"}


@dataclass
class Task:
    """A task of the apply, and its results in the plan that are `changed` or `unknown`, and not delegated."""

    name: str
    module: str
    start: float
    end: float
    listed: list[Result]
    is_included_blindly: bool
    statuses: set[str] = field(default_factory=set)

    def ran_in(self, spans: list[Span]) -> bool:
        return self.statuses != {"skipped"} and any(first <= self.end and self.start - TICK <= last for first, last in spans)

    @property
    def is_unknown(self) -> bool:
        return any(result["status"] == "unknown" for result in self.listed)

    @property
    def can_do_anything(self) -> bool:
        return self.is_included_blindly or bool(self.listed) and self.module in OF_PROGRAMS

    @property
    def hides_its_thing(self) -> bool:
        """Its arguments are unknown, or secret."""
        return any(re.fullmatch(r"|(?s:.*hidden by.*)", result.get("declared", "")) for result in self.listed)

    @property
    def words(self) -> set[str]:
        return {word for result in self.listed for word in words(json.dumps([result.get(key) for key in ("subject", "effects", "declared")] + [
            [change[key] for key in ("property", "before", "after")] for change in result["changes"]]).replace("\\n", " "))}


def paths_of(result: Result) -> set[str]:
    """Returns the path of a result, and the files that it names below it."""
    arguments = dict(re.findall(r"(?m)^  (\w+): (.*)", result.get("declared", "")))
    top = str(arguments.get("path") or arguments.get("dest") or result.get("subject", ""))
    if _module(result) not in OF_FILES or not top.startswith("/"):
        return set()
    below = ["", posixpath.basename(arguments.get("src", "")), *(change["property"].rpartition(" ")[0] for change in result["changes"])]
    return {posixpath.normpath(posixpath.join(top, each)) for each in below}


def with_named_commands(plan: list[Result], shown: str) -> list[Result]:
    """A command with `changed_when: false` counts as skipped, so it is unknown only if a warning names it."""
    return [result | {"status": "unknown"} if result["status"] == "skipped" and f"({result['at']})" in shown else result for result in plan]


def tasks_of(plan: list[Result], events: list[Result]) -> list[Task]:
    has_unknown_include = any(result["status"] == "unknown" and _module(result).startswith("include") for result in plan)
    tasks: list[Task] = []
    play = ""
    for event in events:
        moment = datetime.fromisoformat(event["time"]).timestamp()
        if event["event"] == "play_started":
            play = event["play"]
        elif event["event"] == "task_started":
            results = [result for result in plan if (result["play"], result["at"]) == (play, event["at"])]
            listed = [result for result in results if result["status"] in ("changed", "unknown") and result.get("delegate", result["host"]) == result["host"]]
            tasks.append(Task(event["task"], _module(event), moment, moment, listed, has_unknown_include and not results))
        elif event["event"] == "task_ended" and tasks:
            # The report may learn of a start late, and cuts its times at the millisecond.
            tasks[-1].start = min(tasks[-1].start, moment - event["seconds"])
            tasks[-1].end = moment + 0.001
            tasks[-1].statuses.add(event["status"])
    return tasks


class Audit:
    def __init__(self, plan: list[Result], events: list[Result], after: Look) -> None:
        self.tasks, self.after = tasks_of(plan, events), after
        self.targets = after.targets(path for task in self.tasks for result in task.listed for path in paths_of(result))

    def unplanned(self, changes: Iterator[Change]) -> Faults:
        for change in changes:
            if not any(self._explains(task, change) for task in self.tasks if task.listed or task.is_included_blindly):
                during = [f'"{task.name}", which the plan ' + ("lists" if task.listed else "does not list") for task in self.tasks if task.ran_in(change.spans)]
                yield "unplanned", f"{change} " + (f"during {' or '.join(during)}" if during else "outside of all tasks")

    def _explains(self, task: Task, change: Change) -> bool:
        paths = {each for result in task.listed for path in paths_of(result) for each in (path, self.targets[path])}
        if change.kind == "file" and change.name in paths:
            return True
        if not task.ran_in(change.spans):
            return False
        if task.can_do_anything:
            return True
        if task.module in OF_FILES:
            return change.kind == "file" and (not all(map(paths_of, task.listed)) or self._is_around(task, change.name, paths))
        runs_dpkg = task.module in OF_PACKAGES and task.ran_in([span for span, _ in self.after.dpkg])
        if change.kind == "package":
            return runs_dpkg and (task.is_unknown or task.hides_its_thing or change.name in self.after.with_dependencies(task.words))
        # A maintainer script can make anything, and a module such as user or ufw keeps its things in files.
        if runs_dpkg or change.kind == "file" or task.hides_its_thing:
            return True
        return bool(task.words & (self.after.leaders(change.name) if change.kind == "unit" else {change.name}))

    @staticmethod
    def _is_around(task: Task, name: str, paths: set[str]) -> bool:
        """Returns whether it is a directory or a backup of one of the paths, or in a tree that the task has as a whole."""
        has_tree = task.is_unknown or task.module in ("file", "unarchive")
        return any(path.startswith(name + "/") or re.fullmatch(re.escape(path) + r"\..*~", name) or has_tree and name.startswith(path + "/") for path in paths)


def _module(result: Result) -> str:
    return result["module"].rpartition(".")[2]
