"""A public project as a git repository, whose working tree gets one real commit after the other."""

import os
import re
import shutil
import subprocess
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import tomllib
from checkout import BadList
from sources import NAMES, Sources

DATA = Path(__file__).with_name("replayed")
MAX_COLUMNS = 160
# The same base is the same commit, so its kept state serves a later run too.
GIT = {f"GIT_{role}_{key}": value for role in ("AUTHOR", "COMMITTER")
       for key, value in (("NAME", "lab"), ("EMAIL", "lab@example.org"), ("DATE", "2026-01-01T00:00Z"))}


@dataclass(frozen=True)
class Change:
    """A commit of replays.toml. A broken one is a fix, which the suite reverts."""

    project: str
    kind: str
    commit: str
    about: str
    unreached: str = ""

    def __str__(self) -> str:
        return f"{self.project}.{self.kind}.{self.commit}"


@dataclass(frozen=True)
class Project:
    """An entry of replays.toml. README.md explains the fields."""

    name: str
    commit: str
    playbook: str
    has: str
    release: int
    broken: dict[str, Any]
    good: dict[str, Any]
    options: list[str] = field(default_factory=list)
    copies: dict[str, str] = field(default_factory=dict)
    roles: dict[str, str] = field(default_factory=dict)
    checksums: dict[str, str] = field(default_factory=dict)

    @property
    def slug(self) -> str:
        return self.name.replace("/", ".")

    @property
    def changes(self) -> list[Change]:
        return [Change(self.slug, kind, commit, **entry) for kind, commits in (("good", self.good), ("broken", self.broken)) for commit, entry in commits.items()]

    @property
    def lines(self) -> list[str]:
        """The lines of its files for tests/."""
        return [line for file in sorted((DATA / self.slug).iterdir()) for line in file.read_text().splitlines() if line]

    def check(self) -> None:
        if max(map(len, self.lines)) > MAX_COLUMNS:
            raise BadList(f"{DATA / self.slug} has a line of more than {MAX_COLUMNS} columns, which would hide its size.")
        # The control machine would ask its resolver for any other name, and the twins would reach the real site.
        if unknown := set((DATA / self.slug / "sources.txt").read_text().split()) - set(NAMES):
            raise BadList(f"The sources of {self.name} have no stand-in: {sorted(unknown)}")


def read_projects(file: Path) -> list[Project]:
    try:
        return [Project(name, **entry) for name, entry in tomllib.loads(file.read_text()).items()]
    except (OSError, TypeError, tomllib.TOMLDecodeError) as error:
        raise BadList(f"{file} is no list of replays (see README.md): {error}") from error


class Repository:
    """Its branch `base` is the pinned commit without the good changes, and with tests/."""

    def __init__(self, project: Project, checkouts: Path, top: Path, sources: Sources) -> None:
        self.top = top
        shutil.rmtree(top, ignore_errors=True)
        self._clone(checkouts / project.slug, project.commit, top)
        self._git("revert", "--no-edit", *project.good)
        self._add_tests(project, sources)
        for name, url in project.checksums.items():
            (top / name).write_text(re.sub("sha256:[0-9a-f]{64}", f"sha256:{sources.checksum(url)}", (top / name).read_text()))
        self._git("add", "-Af")
        self._git("commit", "-m", "Add tests")
        self._git("branch", "base")
        self._add_ignored(project, checkouts)

    def make(self, change: Change | None) -> None:
        """Checks out the base, with this change as one more commit."""
        self._git("reset", "--hard", "base")
        if change:
            self._git(*(["cherry-pick"] if change.kind == "good" else ["revert", "--no-edit"]), change.commit)

    def _add_tests(self, project: Project, sources: Sources) -> None:
        tests = (self.top / project.playbook).with_name("tests")
        shutil.copytree(DATA / project.slug, tests)
        (tests / "prepare.yml").write_text(sources.play + (tests / "prepare.yml").read_text())

    def _add_ignored(self, project: Project, checkouts: Path) -> None:
        """Adds what each user of the project has beside its files: copies of its examples, and Galaxy's roles."""
        for name, example in project.copies.items():
            (self.top / name).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(self.top / example, self.top / name)
        for name, source in project.roles.items():
            repository, commit = source.split("@")
            self._clone(checkouts / repository.replace("/", "."), commit, self.top / "roles" / name)
            shutil.rmtree(self.top / "roles" / name / ".git")
        (self.top / ".git/info").mkdir(exist_ok=True)
        (self.top / ".git/info/exclude").write_text("".join(f"/{name}\n" for name in [*project.copies, *(f"roles/{role}" for role in project.roles)]))

    def _clone(self, source: Path, commit: str, target: Path) -> None:
        target.mkdir(parents=True)
        self._git("clone", "--template=", "--no-checkout", source, target)
        self._git("-C", target, "checkout", "--detach", commit)

    def _git(self, *words: str | Path) -> None:
        ended = subprocess.run(["git", *words], cwd=self.top, env=os.environ | GIT, capture_output=True, text=True, check=False)
        if ended.returncode:
            raise BadList(f"git {' '.join(map(str, words))} fails in {self.top}: {ended.stderr.strip()}")
