"""Which files a suite covers."""

from scratch import RepositoryTest


class CoversTest(RepositoryTest):
    def covered(self, name: str) -> set[str]:
        runner = self.runner()
        return {file.removeprefix("system-tests/") for file in runner.coverage().files(runner.suites[name])}

    def test_matches_directories_stars_and_braces(self) -> None:
        self.add("a", covers=["code/*/{undo,Check.*}"])
        wanted = {"code/java/x/undo/deep/A.java", "code/resources/undo/a.sh", "code/java/Check.java"}
        for name in *wanted, "code/java/undone/A.java":
            self.write(name)
        self.assertEqual(self.covered("a"), wanted | {"group/a"})

    def test_covers_its_own_files_and_libraries(self) -> None:
        self.add("a", ". lib/accept.sh", covers=[])
        self.add("b", covers=[], command="system-tests/group/b/run")
        self.add("c", covers=[], command="system-tests/c")
        self.add("d", covers=["system-tests/group/parts/d.sh"])
        self.write("system-tests/group/parts/d.sh", ". lib/accept.sh")
        files = {"group/shared.yml": "", "group/b/part.py": "from one import x", "lib/one.py": "import two", "lib/two.py": "", "lib/accept.sh": ""}
        for name, text in files.items():
            self.write(f"system-tests/{name}", text)
        self.assertEqual(self.covered("a"), {"group/a", "group/shared.yml", "lib/accept.sh"})
        self.assertEqual(self.covered("b"), {"group/b/run", "group/b/part.py", "lib/one.py", "lib/two.py"})
        self.assertEqual(self.covered("c"), {"c"})
        self.assertEqual(self.covered("d"), {"group/d", "group/parts/d.sh", "group/shared.yml", "lib/accept.sh"})

    def test_never_covers_the_ledger(self) -> None:
        self.add("a", covers=["*"])
        self.call("due")
        self.assertEqual(self.due(), [])

    def test_refuses_a_path_that_matches_nothing(self) -> None:
        self.add("a", covers=["a/{file,gone}"])
        for words in "", "a", "due", "due --list":
            self.assertEqual(self.call(*words.split(), status=5), [])
            self.assertIn("system-tests/suites.toml: [a] names a/gone, which matches no file. Correct or remove the path.", self.output)

    def test_names_files_of_the_product_without_a_suite(self) -> None:
        self.add("playbooks")
        self.write("templates/new.ftl")
        self.call("due", "--list")
        self.assertIn("No suite covers templates/new.ftl. ", self.output)
