"""What the commands run, record and print."""

import contextlib
import io
import shutil
import signal

import processes
from scratch import RepositoryTest


class RecordingTest(RepositoryTest):
    def test_records_no_part_sample_or_variation(self) -> None:
        self.add("a", arguments="all", sample="few")
        self.assertEqual(self.call("a", "part"), ["a part"])
        self.assertEqual(self.call("quick"), ["a few"])
        self.environment["PLUMB"] = "another"
        self.assertEqual(self.call("a"), ["a all"])
        self.assertIn("not recorded in system-tests/passed.txt: the environment has PLUMB", self.output)
        self.assertFalse((self.top / "system-tests/passed.txt").exists())

    def test_runs_due_suites_whole_and_closed(self) -> None:
        self.add("a", 'test -z "$ONLY" && test "$PLUMB_LAB_CLOSED" = yes', arguments="--lab $PLUMB_LAB")
        self.environment["ONLY"] = "one"
        self.assertEqual(self.call("due"), ["a --lab system-tests"])
        self.assertEqual(self.due(), [])

    def test_records_no_pass_if_files_change_during_the_run(self) -> None:
        self.add("a", "echo edited >a/file")
        self.call("a")
        self.assertIn("its files changed while it ran", self.output)
        self.assertFalse((self.top / "system-tests/passed.txt").exists())

    def test_keeps_the_last_pass_of_a_suite_that_fails_with_the_same_files(self) -> None:
        self.add("a", "test ! -e unlucky")
        self.call("a")
        passed = self.last_pass("a")
        self.write("unlucky")
        self.call("a", status=1)
        self.assertEqual((self.due(), self.last_pass("a")), (["a"], passed))

    def test_tests_no_outdated_build(self) -> None:
        self.add("a", covers=["src/main"])
        self.write("src/main/A.java")
        self.write_script("plumb", 'echo build >>"$LOG"; test -e compiles')
        self.assertEqual(self.call("due", status=1), ["build"])
        self.write("compiles")
        self.assertEqual(self.call("due"), ["build", "a"])


class BudgetTest(RepositoryTest):
    def test_runs_the_oldest_first(self) -> None:
        for name in "recent", "old", "new":
            self.add(name)
        self.passed_earlier("recent", 2002)
        self.passed_earlier("old", 2001)
        self.assertEqual(self.call("due"), ["new", "old", "recent"])

    def test_names_what_does_not_fit_or_cannot_run_and_continues(self) -> None:
        self.add("long", minutes=61)
        self.add("needy", needs=["no-such-program"], arguments="$CHECKOUTS")
        self.add("slower")
        self.add("faster", minutes=100)
        self.passed_earlier("slower", 2001, seconds=7200)
        self.passed_earlier("faster", 2002)
        self.assertEqual(self.call("due", "--minutes", "60"), ["faster"])
        self.assertRegex(self.output, "long +did not fit: it takes 61 min\n"
                         "needy +skipped: it needs no-such-program, the variable CHECKOUTS\nslower +did not fit: it takes 120 min\n")
        self.assertEqual(self.due(), ["long", "needy", "slower"])

    def test_gives_the_next_turn_to_others_after_a_failure_used_the_budget(self) -> None:
        self.add("broken", "test -e slept || { touch slept; sleep 1; }; false")
        self.add("good")
        self.passed_earlier("good", 2001, seconds=60)
        self.assertEqual(self.call("due", "--minutes=1", status=1), ["broken"])
        self.assertEqual(self.call("due", status=1), ["good", "broken"])

    def test_continues_after_a_suite_that_does_not_start(self) -> None:
        self.add("a")
        self.add("b")
        (self.top / "system-tests/group/a").chmod(0o644)
        self.assertEqual(self.call("due", status=1), ["b"])

    def test_lets_an_interrupted_suite_clean_up_and_wait_for_its_next_turn(self) -> None:
        self.add("hangs", """trap 'echo cleaned >>"$LOG"; exit 0' INT; sleep 0.5; kill $PPID; while :; do sleep 0.1; done""")
        self.add("good")
        self.assertEqual(self.call("due", status=130), ["hangs", "cleaned"])
        self.assertEqual(self.due(), ["good", "hangs"])

    def test_stops_a_script_at_its_limit(self) -> None:
        # A job in the background ignores SIGINT, and so would its children.
        self.addCleanup(signal.signal, signal.SIGINT, signal.signal(signal.SIGINT, signal.default_int_handler))
        with contextlib.redirect_stdout(io.StringIO()) as output:
            self.assertFalse(processes.run(["sleep", "60"], self.environment, limit=0.01))
        self.assertIn("is stopped", output.getvalue())

    def test_runs_only_the_named_suites(self) -> None:
        self.add("a")
        self.add("b")
        self.assertEqual(self.call("due", "b"), ["b"])


class ListingTest(RepositoryTest):
    def test_lists_measured_and_estimated_times_and_runs_nothing(self) -> None:
        self.add("a", minutes=480)
        self.add("b", minutes=30)
        self.passed_earlier("b", 2001, seconds=120)
        self.commit()
        self.assertEqual(self.call("due", "--list"), [])
        self.assertEqual(self.output, "Due: 2 of 2 suites, 482 min (2 measured; ~ is an estimate). Run: system-tests/run due --minutes 60\n"
                         "  no pass recorded: a(~480)\n  changed: b(2)\n")
        self.assertEqual(self.call(), [])
        self.assertRegex(self.output, "\na +480  no +\nb +2  2001-01-01 ")
        self.assertIn("All 2 suites take 482 min: 2 measured in 1 of them, and 480 estimated.\nThat is 2 min more than the goal of 480.", self.output)
        self.assertEqual(self.git("status", "--short"), "")

    def test_works_without_a_repository(self) -> None:
        self.add("a")
        shutil.rmtree(self.top / ".git")
        self.environment["GIT_CEILING_DIRECTORIES"] = str(self.work)
        self.assertEqual(self.call("a"), ["a"])
        self.call("due", status=5)
        self.call("due", "--list")
        self.assertIn("It is unknown which suites are due", self.output)

    def test_refuses_bad_arguments(self) -> None:
        self.add("a")
        for words in "b", "due b", "due --minutes", "due --minutes 0", "due --list --minutes 5":
            self.assertEqual(self.call(*words.split(), status=5), [])

    def test_names_errors_in_its_files(self) -> None:
        self.add("a")
        self.write("system-tests/passed.txt", "# head\n<<<<<<< ours\n")
        self.assertEqual(self.call("a", status=5), [])
        self.assertIn("system-tests/passed.txt:2: ", self.output)
        self.add("b", covers="b", cover=[])
        self.call(status=5)
        self.assertIn("[b] has a value of the wrong type for covers and has the unknown key cover.", self.output)
