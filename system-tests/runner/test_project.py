"""The rules for this project's own suites.toml."""

import os
import re
import unittest
from pathlib import Path

from runs import VARIATIONS, Runner
from suites import read_suites
from worktree import NoRepository

TOP = Path(__file__).resolve().parents[2]
# They select a place or a tool, add a part, or affect only a part that a whole run omits.
HARMLESS = re.compile(r"PLUMB_\w+|PEER_\w+|XDG_\w+|HOME|JAVA_HOME|TMPDIR|LAB|LOG|CLONE|VERIFY_OPTIONS")


class ProjectTest(unittest.TestCase):
    def setUp(self) -> None:
        self.suites = read_suites(TOP)
        try:
            self.coverage = Runner(TOP, self.suites).coverage()
        except NoRepository as error:
            self.skipTest(str(error))
        self.files = [name for name in sorted(self.coverage.tree.files) if name.startswith("system-tests/")]

    def test_covers_each_file_of_the_product(self) -> None:
        self.assertEqual(self.coverage.uncovered(), [])

    def test_runs_each_script_in_some_suite(self) -> None:
        scripts = {suite.script for suite in self.suites.values()}
        called = "".join((TOP / script).read_text() for script in scripts)
        programs = {name for name in self.files if name.count("/") <= 2 and "/lib/" not in name and os.access(TOP / name, os.X_OK)}
        self.assertEqual([script for script in scripts if not os.access(TOP / script, os.X_OK)], [])
        self.assertEqual([name for name in programs - scripts - {"system-tests/run"} if name.removeprefix("system-tests") not in called], [])

    def test_knows_each_variable_that_shortens_a_shell_script(self) -> None:
        texts = ((TOP / name).read_text(errors="replace") for name in self.files if (TOP / name).is_file())
        read = {variable for text in texts for variable in re.findall(r"\$\{([A-Z_]+):?-", text)}
        self.assertIn("PLUMB", read)
        self.assertEqual({name for name in read - VARIATIONS if not HARMLESS.fullmatch(name)}, set(), "Add them to VARIATIONS or HARMLESS.")
