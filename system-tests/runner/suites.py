"""Reads suites.toml, whose head describes the keys."""

import shlex
from dataclasses import dataclass
from itertools import takewhile
from pathlib import Path

import tomllib

FILE = "system-tests/suites.toml"
TYPES = {"about": str, "needs": list, "lab": str, "jobs": dict}


class BadInput(Exception):
    """An error in the command line, in suites.toml or in the build."""


@dataclass(frozen=True)
class Job:
    suite: str
    name: str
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
        try:
            entries = tomllib.loads((top / FILE).read_text())
        except tomllib.TOMLDecodeError as error:
            raise BadInput(f"{FILE}: {error}") from error
        self.left_out: dict[str, str] = entries.pop("left-out", {})
        self.about: dict[str, str] = {}
        self.jobs: list[Job] = []
        for suite, entry in entries.items():
            wrong = [key for key, value in entry.items() if type(value) is not TYPES.get(key)] + [key for key in ("about", "jobs") if not entry.get(key)]
            if wrong:
                raise BadInput(f"{FILE}: The key {wrong[0]} of [{suite}] is unknown, missing or of the wrong type. The head of the file describes the keys.")
            self.about[suite] = entry["about"]
            for name, line in entry["jobs"].items():
                words = shlex.split(line)
                settings = dict(word.partition("=")[::2] for word in takewhile(lambda word: "=" in word, words))
                if len(words) == len(settings):
                    raise BadInput(f"{FILE}: The job {suite}.{name} names no script.")
                script, *arguments = words[len(settings):]
                self.jobs.append(Job(suite, f"{suite}.{name}", entry.get("needs", []), entry.get("lab", ""), settings, (top / FILE).parent / script, arguments))

    def named(self, name: str) -> list[Job]:
        """Returns the jobs of a suite, or one job, or else the jobs of a script."""
        return [job for job in self.jobs if name in (job.suite, job.name)] or self.of_script(name)

    def of_script(self, name: str) -> list[Job]:
        if found := [job for job in self.jobs if name == job.script_name]:
            return found
        problem = f"Only a script takes arguments, and {name} is none" if any(name in (job.suite, job.name) for job in self.jobs) else f"There is no suite, job or script {name}"
        raise BadInput(f"{problem}. To list them: system-tests/run")
