"""The results: a row for each project, a cell for each stage."""

import json
from collections.abc import Iterator
from dataclasses import asdict, dataclass, field
from pathlib import Path

MAX_DETAILS = 4


@dataclass
class Cell:
    """`reason` says why the stage did not run to its end: it is blocked, or does not apply."""

    faults: list[tuple[str, str]] = field(default_factory=list)
    reason: str = ""
    is_blocked: bool = False

    @property
    def kinds(self) -> list[str]:
        return list(dict.fromkeys(kind for kind, _ in self.faults))

    def __str__(self) -> str:
        return ", ".join(self.kinds).upper() or ("NOT RUN" if self.is_blocked else "-" if self.reason else "ok")


Row = dict[str, Cell]


def save(row: Row, file: Path) -> None:
    file.write_text(json.dumps({stage: asdict(cell) for stage, cell in row.items()}, indent=1))


def load(file: Path) -> Row:
    return {stage: Cell(**cell) for stage, cell in json.loads(file.read_text()).items()}


def details(title: str, cell: Cell) -> Iterator[str]:
    yield f"{title}: {cell}" + (f" ({cell.reason})" if cell.reason else "")
    for kind in cell.kinds:
        found = [detail for each, detail in cell.faults if each == kind]
        yield from (f"    {kind}: {detail}" for detail in found[:MAX_DETAILS])
        if found[MAX_DETAILS:]:
            yield f"    {kind}: {len(found) - MAX_DETAILS} more in row.json"


def markdown(rows: dict[str, Row], stages: list[str]) -> Iterator[str]:
    lines = [["project", *stages], ["---"] * (len(stages) + 1), *([name, *(str(row[stage]) for stage in stages)] for name, row in rows.items())]
    widths = [max(map(len, column)) for column in zip(*lines)]
    return ("| " + " | ".join(text.ljust(width) for text, width in zip(line, widths)) + " |" for line in lines)
