"""Reads suites.toml."""

import shlex
from dataclasses import MISSING, dataclass, field, fields
from pathlib import Path
from typing import Any, get_origin

import tomllib

FILE = "system-tests/suites.toml"
QUICK_MINUTES = 25


class BadInput(Exception):
    """An error in the command line or in a file of the runner."""


@dataclass(frozen=True)
class Suite:
    """An entry of suites.toml, which describes the fields."""

    name: str
    about: str
    command: str
    minutes: int
    needs: list[str]
    covers: list[str]
    arguments: str = ""
    sample: str | None = None
    settings: dict[str, str] = field(default_factory=dict)
    seconds: int = 0

    @property
    def script(self) -> str:
        return shlex.split(self.command)[0]


def read_suites(top: Path) -> dict[str, Suite]:
    try:
        entries = tomllib.loads((top / FILE).read_text())
    except tomllib.TOMLDecodeError as error:
        raise BadInput(f"{FILE}: {error}") from error
    suites = {name: _suite(name, entry) for name, entry in entries.items()}
    if sum(suite.seconds for suite in suites.values()) > QUICK_MINUTES * 60:
        raise BadInput(f"{FILE}: The samples take more than {QUICK_MINUTES} minutes. Make one of them smaller.")
    return suites


def _suite(name: str, entry: dict[str, Any]) -> Suite:
    known = {each.name: each for each in fields(Suite)[1:]}
    required = [key for key, each in known.items() if each.default is each.default_factory is MISSING]
    problems = [f"lacks the key {key}" for key in required if key not in entry]
    for key, value in entry.items():
        if key not in known:
            problems.append(f"has the unknown key {key}")
        elif not _has_type(value, known[key].type):
            problems.append(f"has a value of the wrong type for {key}")
    if problems:
        raise BadInput(f"{FILE}: [{name}] {' and '.join(problems)}. The head of the file describes the keys.")
    return Suite(name, **entry)


def _has_type(value: object, annotation: Any) -> bool:
    container = get_origin(annotation)
    return isinstance(value, container if container in (list, dict) else annotation)
