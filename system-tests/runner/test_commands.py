"""Calls the runner in a temporary repository, whose jobs, build and lab only log their calls."""

import json
import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

MAIN = "import sys, pathlib, commands; sys.exit(commands.main(pathlib.Path.cwd(), sys.argv[1:]))"
# Waits until a job of that name has started.
AWAIT = 'timeout 300 sh -c "until grep -q ^{} $LOG; do sleep 0.05; done"'


class CommandsTest(unittest.TestCase):
    def setUp(self) -> None:
        self.work = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.top, self.log = self.work / "top", self.work / "log"
        self.environment = {"PATH": os.environ["PATH"], "HOME": str(self.work), "PYTHONPATH": str(Path(__file__).resolve().parent), "LOG": str(self.log)}
        for name, body in {"plumb": "echo built", "src/build/tools.sh": "export JAVA_HOME=/jdk", "src/build/set-up": 'echo "cannot install $1" >&2'}.items():
            self.script(name, body)
        subprocess.run(["git", "init", "-q", self.top], check=True)

    def script(self, name: str, body: str) -> None:
        (self.top / name).parent.mkdir(parents=True, exist_ok=True)
        (self.top / name).write_text(f"#!/bin/sh\n{body}\n")
        (self.top / name).chmod(0o755)

    def add(self, name: str, body: str = "", **keys: object) -> None:
        self.script(f"system-tests/{name}", f'echo {name} $STACK "$@" >>$LOG\n{body}')
        with (self.top / "system-tests/suites.toml").open("a") as file:
            file.write(f"[{name}]\n" + "".join(f"{key} = {json.dumps(value)}\n" for key, value in ({"about": name, "all.one": [1, name]} | keys).items()))

    def call(self, line: str, status: int = 0) -> list[str]:
        self.log.write_text("")
        ended = subprocess.run([sys.executable, "-c", MAIN, *line.split()], cwd=self.top, env=self.environment, check=False, text=True, capture_output=True)
        self.output = ended.stdout + ended.stderr
        self.assertNotIn("Traceback", self.output)
        self.assertEqual(ended.returncode, status, self.output)
        return self.log.read_text().splitlines()

    def test_builds_once_and_runs_three_jobs_at_once_on_different_labs(self) -> None:
        for name in "abc":
            self.add(name, f"touch ~/lab-$PLUMB_LAB; {AWAIT.format('c')}")
        self.assertCountEqual(self.call("all"), "abc")
        self.assertEqual((self.output.count("built"), len(list(self.work.glob("lab-*")))), (1, 3))

    def test_runs_the_jobs_of_one_lab_in_order(self) -> None:
        self.add("a", f"{AWAIT.format('c')} && echo end >>$LOG", lab="shared")
        self.add("b", lab="shared")
        self.add("c")
        self.assertEqual(self.call("all")[2:], ["end", "b"])

    def test_continues_after_an_interruption_and_begins_anew_after_a_pass(self) -> None:
        self.add("a")
        self.add("b", "mkdir ~/once || exit 0; trap 'echo cleaned >>$LOG; exit' INT; kill $PPID; while :; do sleep 0.1; done")
        self.add("c")
        self.assertEqual(self.call("all --labs 1", 130), ["a", "b", "cleaned"])
        self.assertEqual(self.call("all --labs 1"), ["b", "c"])
        self.assertEqual(self.call("all --labs 1"), ["a", "b", "c"])

    def test_repeats_what_has_passed_after_an_edit_unless_asked_to_keep_it(self) -> None:
        self.add("a", "false")
        self.add("b")
        self.assertCountEqual(self.call("all", 1), "ab")
        self.assertEqual(self.call("all", 1), ["a"])
        self.script("new", "")
        self.assertCountEqual(self.call("all", 1), "ab")
        self.script("system-tests/a", "")
        self.assertEqual(self.call("all --keep-passed"), [])
        self.assertIn("2 of 2 jobs have passed, 1 of them before the last edit.", self.output)

    def test_starts_the_longest_chain_first_and_adds_up_each_group(self) -> None:
        self.add("a", "", **{"all.one": [5, "a"], "before-release.two": [7, "a late"]})
        self.add("b", "", lab="shared", **{"all.one": [2, "b first"], "all.two": [4, "b second"]})
        self.assertEqual(self.call("all --labs 1") + self.call("before-release"), ["b first", "a", "b second", "a late"])
        for name in "cd":
            self.add(name, "", **{"all.one": [3, name]})
        self.call("")
        self.assertIn("all takes 6 minutes on two cores.\nbefore-release takes 7 minutes", self.output)

    def test_stops_the_job_of_a_killed_runner(self) -> None:
        self.add("a", """mkdir ~/once || exit 0; trap 'echo stopped >>$LOG; exit' INT
            until grep -qs . ~/.cache/*/*/a.one.pid; do sleep 0.1; done; kill -9 $PPID; while [ -e ~/once ]; do sleep 0.1; done""")
        self.call("all", -9)
        self.assertEqual(self.call("all"), ["stopped", "a"])

    def test_fails_if_files_change_during_a_job(self) -> None:
        self.add("a", "touch edited")
        self.call("all", 1)
        self.assertIn("NOT RUN a.one: files have changed since it started", self.output)

    def test_records_the_time_of_the_jobs_that_have_passed(self) -> None:
        self.add("a", "false", **{"all.one": [8, "a"]})
        self.add("b", "", **{"all.one": [9, "b"]})
        self.call("all --record", 1)
        self.assertRegex((self.top / "system-tests/suites.toml").read_text(), r'(?s)\[8, "a"].*\[1, "b"]')

    def test_fails_for_a_job_that_cannot_run(self) -> None:
        self.add("a", needs=["no-such-program"])
        self.add("b")
        for line, ran in ("all", ["b"]), ("a", []):
            self.assertEqual(self.call(line, 1), ran)
            self.assertIn("cannot install no-such-program", self.output)
            self.assertIn("NOT RUN a.one: it needs the program no-such-program", self.output)

    def test_passes_arguments_and_variables_only_to_a_named_script(self) -> None:
        self.add("a", "", **{"all.two": [1, "STACK=swarm a part"]})
        self.environment["STACK"] = "other"
        self.assertEqual(self.call("a x y") + self.call("a.two") + self.call("all --labs 1"), ["a other x y", "a swarm part", "a", "a swarm part"])

    def test_runs_nothing_after_bad_input_or_a_failed_build(self) -> None:
        self.add("a")
        self.assertEqual([self.call(line, 5) for line in ("b", "all b", "all --labs 0", "all --fast", "before-release a")], [[]] * 5)
        self.script("plumb", "false")
        self.assertEqual(self.call("all", 5), [])
        self.add("b", covers=[])
        self.call("", 5)
        self.assertIn("The key covers of [b] is unknown", self.output)
