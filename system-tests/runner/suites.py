"""Reads suites.toml, whose head describes the keys."""

import re
import shlex
from dataclasses import dataclass
from itertools import takewhile
from pathlib import Path
from typing import Any

import tomllib

FILE = "system-tests/suites.toml"
GROUPS = ("all", "before-release")
TYPES = {"about": str, "needs": list, "lab": str} | dict.fromkeys(GROUPS, dict)


class BadInput(Exception):
    """An error in the command line, in suites.toml or in the build."""


@dataclass(frozen=True)
class Job:
    suite: str
    name: str
    group: str
    minutes: int
    needs: list[str]
    lab: str
    settings: dict[str, str]
    script: Path
    arguments: list[str]

    @property
    def script_name(self) -> str:
        return self.script.parent.name if self.script.name == "run" else self.script.name


class Suites:
    def __init__(self, top: Path) -> None:
        self.file = top / FILE
        try:
            entries = tomllib.loads(self.file.read_text())
        except tomllib.TOMLDecodeError as error:
            raise BadInput(f"{FILE}: {error}") from error
        self.about: dict[str, str] = {}
        self.jobs: list[Job] = []
        for suite, entry in entries.items():
            if wrong := [key for key in {"about": None} | entry if type(entry.get(key)) is not TYPES.get(key)]:
                raise BadInput(f"{FILE}: The key {wrong[0]} of [{suite}] is unknown, missing or of the wrong type. The head of the file describes the keys.")
            self.about[suite] = entry["about"]
            self.jobs += [self._job(suite, group, name, entry) for group in GROUPS for name in entry.get(group, {})]

    def _job(self, suite: str, group: str, name: str, entry: dict[str, Any]) -> Job:
        value = entry[group][name]
        words = shlex.split(value[1]) if isinstance(value, list) and list(map(type, value)) == [int, str] and value[0] > 0 else []
        settings = dict(word.partition("=")[::2] for word in takewhile(lambda word: "=" in word, words))
        if len(words) == len(settings):
            raise BadInput(f'{FILE}: The job {suite}.{name} must be [MINUTES, "SCRIPT ARGUMENT..."], with at least one minute.')
        script, *arguments = words[len(settings):]
        return Job(suite, f"{suite}.{name}", group, value[0], entry.get("needs", []), entry.get("lab", ""), settings, self.file.parent / script, arguments)

    def of_group(self, group: str) -> list[Job]:
        return [job for job in self.jobs if job.group == group]

    def record(self, job: Job, minutes: int) -> None:
        """Edits the text, which has comments."""
        start = rf"(?ms)(^\[{job.suite}]$.*?^{job.group}\.{job.name.partition('.')[2]} = \[)\d+"
        self.file.write_text(re.sub(start, rf"\g<1>{minutes}", self.file.read_text(), count=1))

    def named(self, name: str) -> list[Job]:
        """Returns the jobs of a suite, or one job, or else the jobs of a script."""
        return [job for job in self.jobs if name in (job.suite, job.name)] or self.of_script(name)

    def of_script(self, name: str) -> list[Job]:
        if found := [job for job in self.jobs if name == job.script_name]:
            return found
        problem = f"Only a script takes arguments, and {name} is none" if any(name in (job.suite, job.name) for job in self.jobs) else f"There is no suite, job or script {name}"
        raise BadInput(f"{problem}. To list them: system-tests/run")
