"""The files of a checkout as they are now, whether committed or not."""

import hashlib
import os
import stat
import subprocess
from collections.abc import Set as AbstractSet
from pathlib import Path


class NoRepository(Exception):
    """git is missing, or cannot read the checkout."""


class Worktree:
    """Reads each file at most once; a new instance sees later edits."""

    def __init__(self, top: Path) -> None:
        self.top = top
        self._head = self._git("rev-parse", "--short=8", "HEAD").strip()
        listed = self._paths("ls-files", "--cached", "--others", "--exclude-standard")
        self.files = {name for name in listed if (top / name).is_file() or (top / name).is_symlink()}
        self._digests: dict[str, bytes] = {}

    def digest(self, files: AbstractSet[str], text: str) -> str:
        """Returns a digest of a text and of what git would store of the files, so no commit, rebase or clone changes it."""
        for name in files - self._digests.keys():
            self._digests[name] = hashlib.sha256(os.fsencode(name) + b"\0" + self._content(name)).digest()
        return hashlib.sha256(text.encode() + b"".join(self._digests[name] for name in sorted(files))).hexdigest()[:16]

    def commit(self, ignored: str) -> str:
        """Returns HEAD, with a plus sign if a file other than the ignored one differs from it."""
        edited = self._paths("diff", "--name-only", "HEAD") | self._paths("ls-files", "--others", "--exclude-standard")
        return self._head + ("+" if edited - {ignored} else "")

    def _content(self, name: str) -> bytes:
        file = self.top / name
        if file.is_symlink():
            return b"l" + os.fsencode(os.readlink(file))
        return (b"x" if file.stat().st_mode & stat.S_IXUSR else b"-") + file.read_bytes()

    def _paths(self, command: str, *words: str) -> set[str]:
        return set(self._git(command, "-z", *words).split("\0")) - {""}

    def _git(self, *words: str) -> str:
        try:
            ended = subprocess.run(["git", *words], cwd=self.top, stdin=subprocess.DEVNULL, capture_output=True, check=False)
        except FileNotFoundError as error:
            raise NoRepository("git is not installed") from error
        if ended.returncode != 0:
            raise NoRepository(os.fsdecode(ended.stderr).strip())
        return os.fsdecode(ended.stdout)
