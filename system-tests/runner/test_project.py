"""Each script and each of its parts belongs to a job of suites.toml."""

import os
import re
import subprocess
import unittest
from pathlib import Path

from suites import Suites
from whole_run import VARIATIONS

TESTS = Path(__file__).resolve().parents[1]
SUITES = Suites(TESTS.parent)
CODE = {file: file.read_text(errors="replace") for file in TESTS.rglob("*") if file.is_file() and file.suffix in ("", ".sh", ".py")}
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
        for script in {job.script for job in SUITES.jobs if job.arguments and not job.arguments[0].startswith("-")}:
            with self.subTest(script.name):
                parts = subprocess.run([script, "--list"], capture_output=True, text=True, check=True).stdout.split()
                jobs = [job for job in SUITES.jobs if job.script == script]
                left_out = {part for part in parts if f"{jobs[0].script_name} {part}" in SUITES.left_out}
                self.assertEqual({part for job in jobs for part in job.arguments or parts} | left_out, set(parts))

    def test_runs_each_share_of_the_junit_tests(self) -> None:
        first, *shares = sorted(" ".join(job.arguments) for job in SUITES.of_script("java"))[::-1]
        self.assertEqual((first, set(shares)), ("--long", {f"--lab {number + 1}/{len(shares)}" for number in range(len(shares) or 1)}))

    def test_knows_each_variable_that_shortens_a_shell_script(self) -> None:
        read = {variable for text in CODE.values() for variable in re.findall(r"\$\{([A-Z_]+):?-", text)}
        self.assertIn("PLUMB", read)
        self.assertEqual({name for name in read - VARIATIONS if not HARMLESS.fullmatch(name)}, set(), "Add them to VARIATIONS or HARMLESS.")
