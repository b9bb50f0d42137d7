"""Each script and each of its parts belongs to a job of suites.toml, and the jobs fit into their time."""

import os
import re
import subprocess
import unittest
from pathlib import Path

from schedule import minutes_of
from suites import Suites
from whole_run import VARIATIONS

TESTS = Path(__file__).resolve().parents[1]
SUITES = Suites(TESTS.parent)
CODE = {file: file.read_text(errors="replace") for file in TESTS.rglob("*") if file.is_file() and file.suffix in ("", ".sh", ".py")}
# For each group, with the build before its first job.
BUDGET_MINUTES, BUILD_MINUTES = 150, 5
# They select a place or a tool.
HARMLESS = re.compile(r"PLUMB_\w+|PEER_\w+|XDG_\w+|HOME|JAVA_HOME|MAVEN_OPTS|TMPDIR|LOG")


class ProjectTest(unittest.TestCase):
    def test_runs_each_script(self) -> None:
        scripts = {job.script for job in SUITES.jobs}
        self.assertEqual([script for script in scripts if not os.access(script, os.X_OK)], [])
        # A script with files of its own has a directory below that of its subject.
        helpers = {TESTS / "lib", *(script.parent for script in scripts if script.parents[2] == TESTS)}
        programs = {file for file in CODE if os.access(file, os.X_OK) and not helpers & set(file.parents)}
        self.assertEqual(programs - scripts, {TESTS / "run"})

    def test_runs_each_part(self) -> None:
        for script in {job.script for job in SUITES.jobs if job.arguments and 'main "$@"' in CODE[job.script]}:
            with self.subTest(script.name):
                parts = subprocess.run([script, "--list"], capture_output=True, text=True, check=True).stdout.split()
                jobs = [job for job in SUITES.jobs if job.script == script]
                self.assertEqual({part for job in jobs for part in job.arguments or parts}, set(parts))

    def test_fits_all_into_its_budget(self) -> None:
        self.assertLessEqual(BUILD_MINUTES + minutes_of(SUITES.of_group("all")), BUDGET_MINUTES, "Shorten or merge jobs.")

    def test_gives_each_run_the_same_inputs(self) -> None:
        self.assertEqual([job.name for job in SUITES.jobs if any(re.search(r"\bnew\b", word) for word in job.arguments)], [])

    def test_knows_each_variable_that_shortens_a_shell_script(self) -> None:
        read = {variable for text in CODE.values() for variable in re.findall(r"\$\{([A-Z_]+):?-", text)}
        self.assertIn("PLUMB", read)
        self.assertEqual({name for name in read - VARIATIONS if not HARMLESS.fullmatch(name)}, set(), "Add them to VARIATIONS or HARMLESS.")
