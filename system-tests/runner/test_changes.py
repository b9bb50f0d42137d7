"""Which changes make a suite due."""

from collections.abc import Callable

from scratch import RepositoryTest


class ChangesTest(RepositoryTest):
    def setUp(self) -> None:
        super().setUp()
        self.add("a")
        self.add("b")
        self.first = self.commit()
        self.assertEqual(self.call("due"), ["a", "b"])
        self.commit()

    def test_runs_nothing_twice(self) -> None:
        self.assertEqual(self.call("due"), [])
        self.assertEqual(self.last_pass("b").commit, self.first)

    def test_sees_each_kind_of_uncommitted_edit_and_its_reversal(self) -> None:
        file, suites = self.top / "a/file", self.top / "system-tests/suites.toml"
        edits: dict[str, Callable[[], object]] = {
            "content": lambda: self.write("a/file"),
            "new file": lambda: self.write("a/odd é\n'name"),
            "mode": lambda: file.chmod(0o755),
            "name": lambda: file.rename(self.top / "a/other"),
            "broken link": lambda: (self.top / "a/link").symlink_to("nowhere"),
            "script": lambda: self.write("system-tests/group/a"),
            "arguments": lambda: suites.write_text(suites.read_text().replace("[a]\n", '[a]\narguments = "more"\n')),
        }
        for name, edit in edits.items():
            with self.subTest(name):
                edit()
                self.assertEqual(self.due(), ["a"])
                self.git("reset", "--hard")
                self.git("clean", "-f")
                self.assertEqual(self.due(), [])

    def test_ignores_other_files(self) -> None:
        for name in "a/target/built", "another/file", "system-tests/group/README.md":
            self.write(name)
        self.assertEqual(self.due(), [])

    def test_counts_a_pass_with_edits_only_while_they_stay(self) -> None:
        self.write("a/new")
        self.call("a")
        self.assertRegex(self.last_pass("a").commit, r"^\w{8}\+$")
        self.commit()
        self.assertEqual(self.due(), [])
        (self.top / "a/new").unlink()
        self.assertEqual(self.due(), ["a"])

    def test_keeps_the_passes_of_both_branches_after_a_rebase_and_in_a_shallow_clone(self) -> None:
        self.passed_earlier("a", 2001)
        self.passed_earlier("b", 2001)
        base = self.commit()
        for name in "a", "b":
            self.git("checkout", "-b", f"edit-{name}", base)
            self.write(f"{name}/file")
            self.commit()
            self.call(name)
            self.commit()
        self.git("rebase", "edit-a")
        self.assertEqual(self.due(), [])
        self.git("clone", "--depth=1", self.top.as_uri(), "../shallow")
        self.top = self.work / "shallow"
        self.assertEqual(self.due(), [])
        self.write("b/file", "again")
        self.assertEqual(self.call("due"), ["b"])
        lines = (self.top / "system-tests/passed.txt").read_text().splitlines()
        self.assertEqual([line.split()[0] for line in lines if not line.startswith("#")], ["a", "b"])

    def test_distrusts_a_pass_that_is_picked_onto_other_files(self) -> None:
        self.git("checkout", "-b", "other", self.first)
        self.write("a/file")
        self.commit()
        self.git("cherry-pick", "main")
        self.assertEqual(self.due(), ["a"])
