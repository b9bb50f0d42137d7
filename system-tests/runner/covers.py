"""Finds the files that each suite covers."""

import fnmatch
import re
from collections.abc import Iterable
from pathlib import Path
from posixpath import dirname

import ledger
from suites import FILE, BadInput, Suite
from worktree import Worktree

PRODUCT = ("src/main/", "playbooks/", "templates/", "lab/")
LIBRARY = "system-tests/lib/"


class Coverage:
    def __init__(self, top: Path, suites: Iterable[Suite]) -> None:
        self.tree, self.suites = Worktree(top), list(suites)
        self._matches: dict[str, set[str]] = {}

    def files(self, suite: Suite) -> set[str]:
        """Returns the files that the suite names, and its own. A path that matches nothing is an error."""
        paths = [suite.script, *(path for entry in suite.covers for path in _expand_braces(entry))]
        if dead := [path for path in paths if not self._matching(path)]:
            raise BadInput(f"{FILE}: [{suite.name}] names {', '.join(dead)}, which matches no file. Correct or remove the path.")
        files = self._own(suite).union(*map(self._matching, paths)) - {ledger.FILE}
        return files | self._with_libraries({name for name in files if name.startswith("system-tests/")})

    def digest(self, suite: Suite) -> str:
        return self.tree.digest(self.files(suite), f"{suite.command}\0{suite.arguments}\0")

    def uncovered(self) -> list[str]:
        """Returns the files of the product that no suite covers."""
        product = {name for name in self.tree.files if name.startswith(PRODUCT)}
        return sorted(product.difference(*map(self.files, self.suites)))

    def _matching(self, path: str) -> set[str]:
        if path not in self._matches:
            self._matches[path] = {name for pattern in (path, path.rstrip("/") + "/*") for name in fnmatch.filter(self.tree.files, pattern)}
        return self._matches[path]

    def _own(self, suite: Suite) -> set[str]:
        """Returns the script's directory, without pages and without what belongs to the other suites in it."""
        directory = dirname(suite.script)
        if not directory.startswith("system-tests/"):
            return {suite.script}
        scripts = {other.script for other in self.suites} - {suite.script}
        below = tuple(dirname(script) + "/" for script in scripts if dirname(script).startswith(directory + "/"))
        named = {path for other in self.suites if other.script in scripts and dirname(other.script) == directory for path in other.covers}
        return {suite.script} | {name for name in self._matching(directory) - scripts - named if not name.startswith(below) and not name.endswith(".md")}

    def _with_libraries(self, files: set[str]) -> set[str]:
        """Adds the files of the library that these name or import, also through each other."""
        found, added = set(files), files
        while added:
            text = "\n".join(file.read_text(errors="replace") for name in added if (file := self.tree.top / name).is_file())
            imported = {f"{LIBRARY}{module}.py" for module in re.findall(r"(?m)^(?:from|import) (\w+)", text)}
            added = {name for name in self._matching(LIBRARY) - found if name in imported or f"/{name.removeprefix(LIBRARY)}" in text}
            found |= added
        return found


def _expand_braces(path: str) -> list[str]:
    braces = re.search(r"\{([^{}]*)}", path)
    if not braces:
        return [path]
    paths = (path[: braces.start()] + choice + path[braces.end() :] for choice in braces[1].split(","))
    return list(dict.fromkeys(expanded for each in paths for expanded in _expand_braces(each)))
