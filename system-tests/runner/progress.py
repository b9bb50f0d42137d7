"""The results of a run of a group, which outlast an interruption."""

import fcntl
import json
import subprocess
from collections.abc import Container
from dataclasses import asdict, dataclass
from pathlib import Path

from suites import BadInput

# With an index of its own, git names the files as they are, committed or not.
TREE = 'export GIT_INDEX_FILE=$0; git add -A && git write-tree'


@dataclass(frozen=True)
class Result:
    """`tree` identifies the files that the job has tested."""

    passed: bool
    seconds: int
    tree: str


class Progress:
    def __init__(self, top: Path, directory: Path) -> None:
        self.top, self.directory, self.file = top, directory, directory / "progress.json"
        directory.mkdir(parents=True, exist_ok=True)
        self.lock = (directory / "lock").open("w")
        try:
            fcntl.flock(self.lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError as error:
            raise BadInput("Another run of a group is using this checkout. Wait for it, or use another clone.") from error
        (directory / "index.lock").unlink(missing_ok=True)
        try:
            self.results = {name: Result(**result) for name, result in json.loads(self.file.read_text()).items()}
        except (FileNotFoundError, ValueError, TypeError):
            self.results = {}

    def tree(self) -> str:
        ended = subprocess.run(["sh", "-c", TREE, self.directory / "index"], cwd=self.top, capture_output=True, text=True, check=False)
        if ended.returncode:
            raise BadInput(f"A run of a group needs a git clone: {ended.stderr.strip()}")
        return ended.stdout.strip()

    def record(self, name: str, result: Result) -> None:
        self.results[name] = result
        self._save()

    def forget(self, names: Container[str]) -> None:
        self.results = {name: result for name, result in self.results.items() if name not in names}
        self._save()

    def _save(self) -> None:
        new = self.file.with_suffix(".new")
        new.write_text(json.dumps({name: asdict(result) for name, result in self.results.items()}, indent=1))
        new.replace(self.file)
