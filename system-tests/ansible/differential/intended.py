"""The intended differences of intended.yml, whose head describes them."""

import re
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import yaml  # type: ignore
from comparison import WRITES, Difference


@dataclass(frozen=True)
class Intended:
    """One kind of difference of the tasks that have some arguments."""

    task: dict[str, Any]
    kind: str
    expected: str
    found: str
    only: str | None

    def __post_init__(self) -> None:
        values = [self.expected, self.found]
        if self.kind.startswith(WRITES) or ("*" in values and self.expected.count("*") != self.found.count("*")):
            raise ValueError(f"{self}: An entry cannot excuse a check that writes, or accept every value.")

    def covers(self, arguments: dict[str, Any], difference: Difference) -> bool:
        if any(arguments.get(key) not in (value if isinstance(value, list) else [value]) for key, value in self.task.items()):
            return False
        patterns = [(self.kind, difference.kind), (self.expected, difference.expected), (self.found, difference.found)]
        kind, expected, found = (re.fullmatch(re.escape(pattern).replace(r"\*", "(.*)"), text, re.DOTALL) for pattern, text in patterns)
        return bool(kind and expected and found and all(one == other for one, other in zip(expected.groups(), found.groups())))


def read(file: Path) -> dict[str, list[Intended]]:
    """Returns the entries of each module."""
    return {module: [Intended(entry["task"], kind, *pair, entry.get("only")) for entry in entries if entry["reason"]
                     for kind, pairs in entry.items() if kind not in ("task", "only", "reason") for pair in zip(pairs[::2], pairs[1::2], strict=True)]
            for module, entries in yaml.safe_load(file.read_text(encoding="utf-8")).items()}
