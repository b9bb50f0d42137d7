"""A temporary git repository with small suites, for the runner's tests."""

import json
import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

import ledger
import schedule
from runs import Runner
from suites import read_suites

MAIN = "import sys, pathlib, commands; sys.exit(commands.main(pathlib.Path.cwd(), sys.argv[1:]))"


class RepositoryTest(unittest.TestCase):
    def setUp(self) -> None:
        self.work = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.top, self.log = self.work / "origin", self.work / "log"
        self.environment = {"PATH": os.environ["PATH"], "HOME": str(self.work), "PYTHONPATH": str(Path(__file__).resolve().parent), "LOG": str(self.log)}
        self.output = ""
        self.write(".gitignore", "target/\n")
        self.write("system-tests/.gitattributes", (Path(__file__).resolve().parents[1] / ".gitattributes").read_text())
        self.git("init", "-qb", "main")
        self.commit()

    def write(self, name: str, text: str = "edited\n") -> None:
        file = self.top / name
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text)

    def write_script(self, name: str, body: str) -> None:
        self.write(name, f"#!/bin/sh\n{body}\n")
        (self.top / name).chmod(0o755)

    def add(self, name: str, body: str = "", **keys: object) -> None:
        """Adds a suite that logs its name and arguments, and covers the directory of its name."""
        entry = {"about": "", "command": f"system-tests/group/{name}", "minutes": 1, "needs": [], "covers": [name]} | keys
        self.write(f"{name}/file", "first\n")
        self.write_script(str(entry["command"]), f'echo {name} "$@" >>"$LOG"\n{body}')
        with (self.top / "system-tests/suites.toml").open("a") as file:
            file.write(f"[{name}]\n" + "".join(f"{key} = {json.dumps(value)}\n" for key, value in entry.items()))

    def passed_earlier(self, name: str, year: int, seconds: int = 1) -> None:
        """Records a pass with other files."""
        self.runner().ledger.record(name, ledger.Pass("0" * 8, f"{year}-01-01T00:00:00Z", seconds, "0" * 16))

    def git(self, *words: str) -> str:
        command = ["git", "-c", "user.name=test", "-c", "user.email=test@example.com", *words]
        return subprocess.run(command, cwd=self.top, env=self.environment, capture_output=True, text=True, check=True).stdout.strip()

    def commit(self) -> str:
        self.git("add", "-A")
        self.git("commit", "-qm", "Change")
        return self.git("rev-parse", "--short=8", "HEAD")

    def call(self, *words: str, status: int = 0) -> list[str]:
        """Calls the runner, and returns what the suites have logged. `output` has what it printed."""
        self.log.write_text("")
        ended = subprocess.run([sys.executable, "-c", MAIN, *words], cwd=self.top, env=self.environment, check=False, text=True,
                               stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        self.output = ended.stdout
        self.assertNotIn("Traceback", self.output)
        self.assertEqual(ended.returncode, status, self.output)
        return self.log.read_text().splitlines()

    def runner(self) -> Runner:
        return Runner(self.top, read_suites(self.top))

    def due(self) -> list[str]:
        runner = self.runner()
        return [entry.suite.name for entry in schedule.due(runner.entries(), runner.coverage())]

    def last_pass(self, name: str) -> ledger.Pass:
        return self.runner().ledger.read()[name].passed or self.fail(f"{name} has not passed")
