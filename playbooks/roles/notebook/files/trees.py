"""Lists, compares and copies files. A path is a string relative to its tree, with the exact bytes of the name."""
import errno
import hashlib
import os
import shutil
import stat
import subprocess
from collections.abc import Container
from dataclasses import dataclass, field
from pathlib import Path

MEGABYTE = 1 << 20
# No copy takes the last space of a disk: the notebook and etcd need it.
RESERVE = 200 * MEGABYTE
NO_SPACE = os.strerror(errno.ENOSPC)


@dataclass(slots=True)
class Entry:
    """A file, a directory or a symbolic link. It equals its copies."""

    mode: int
    size: int = 0
    modified: int = 0
    target: str = ""
    changed: int = field(default=0, compare=False)

    @property
    def is_directory(self) -> bool:
        return stat.S_ISDIR(self.mode)

    @property
    def is_file(self) -> bool:
        return stat.S_ISREG(self.mode)


Listing = dict[str, Entry]


def entry_at(path: Path | str) -> Entry | None:
    """Returns None if nothing is there, and for sockets, pipes and devices."""
    try:
        found = os.lstat(path)
        if stat.S_ISLNK(found.st_mode):
            return Entry(stat.S_IFLNK, target=os.readlink(path))
    except (FileNotFoundError, NotADirectoryError):
        return None
    # The owner must be able to read and replace the copies.
    if stat.S_ISDIR(found.st_mode):
        return Entry(found.st_mode | 0o700)
    if stat.S_ISREG(found.st_mode):
        return Entry(found.st_mode | 0o400, found.st_size, found.st_mtime_ns, changed=found.st_ctime_ns)
    return None


def scan(top: Path, unreadable: dict[str, str] | None = None, below: str = "") -> Listing:
    """Lists a tree, each directory before its content. Adds the directories that it cannot read to `unreadable`, with the reason."""
    listing, pending = {}, [below]
    while pending:
        directory = pending.pop()
        try:
            for name in os.listdir(top / directory):
                path = f"{directory}/{name}" if directory else name
                if entry := entry_at(f"{top}/{path}"):
                    listing[path] = entry
                    if entry.is_directory:
                        pending.append(path)
        except (FileNotFoundError, NotADirectoryError):
            continue
        except OSError as problem:
            if unreadable is None or not directory:
                raise
            unreadable[directory] = reason(problem)
    return listing


def digest(listing: Listing) -> str:
    total = hashlib.sha256()
    for path, entry in sorted(listing.items()):
        total.update(os.fsencode(f"{path}\0{entry.mode} {entry.size} {entry.modified} {entry.target}\0"))
    return total.hexdigest()


def last_modified(listing: Listing) -> int:
    return max((entry.modified for entry in listing.values()), default=0)


def is_within(path: str, tops: Container[str]) -> bool:
    while path and path not in tops:
        path = path.rpartition("/")[0]
    return bool(path)


def reason(problem: OSError) -> str:
    return problem.strerror or str(problem)


def same_content(one: Path, other: Path) -> bool:
    first, second = entry_at(one), entry_at(other)
    if not (first and second and first.is_file and second.is_file and first.size == second.size):
        return first == second
    # filecmp caches its answers by size and time, which are the values in doubt.
    with one.open("rb") as left, other.open("rb") as right:
        while block := left.read(MEGABYTE):
            if block != right.read(MEGABYTE):
                return False
    return True


def require_space(directory: Path, size: int) -> None:
    if shutil.disk_usage(directory).free < size + RESERVE:
        raise OSError(errno.ENOSPC, NO_SPACE)


def copy(source: Path, target: Path, entry: Entry) -> None:
    """Copies a file or a link to a new name."""
    if not entry.is_file:
        os.symlink(entry.target, target)
        return
    require_space(target.parent, entry.size)
    with open(os.open(source, os.O_RDONLY | os.O_NOFOLLOW | os.O_NONBLOCK), "rb") as reader, target.open("xb") as writer:
        left = entry.size
        while left and (sent := os.sendfile(writer.fileno(), reader.fileno(), None, left)):
            left -= sent
    target.chmod(stat.S_IMODE(entry.mode))
    os.utime(target, ns=(entry.modified, entry.modified))


def make_directory(path: Path, entry: Entry) -> None:
    path.mkdir(exist_ok=True)
    path.chmod(stat.S_IMODE(entry.mode))


def unlock(directory: Path) -> None:
    if not os.access(directory, os.R_OK | os.W_OK | os.X_OK):
        directory.chmod(directory.stat().st_mode | 0o700)


def move(source: Path, target: Path) -> None:
    target.parent.mkdir(parents=True, exist_ok=True)
    if source.is_dir() and not source.is_symlink():
        unlock(source)
    source.rename(target)


def run(*words: str | Path, given: bytes = b"") -> None:
    ended = subprocess.run(words, input=given, capture_output=True, check=False)
    if ended.returncode:
        raise OSError(f"{words[0]} failed: {ended.stderr.decode(errors='replace').strip()[:300]}")


def unlock_tree(path: Path) -> None:
    """Gives the owner the rights that `entry_at` assumes. Other modes stay, because a file can be a hard link into the history."""
    run("find", path, "-type", "d", "!", "-perm", "-700", "-exec", "chmod", "u+rwx", "{}", ";",
        "-o", "-type", "f", "!", "-perm", "-400", "-exec", "chmod", "u+r", "{}", "+")


def remove(path: Path) -> None:
    if os.path.lexists(path):
        try:
            run("rm", "-rf", "--", path)
        except OSError:
            unlock_tree(path)
            run("rm", "-rf", "--", path)


def flush(path: Path) -> None:
    run("sync", "--file-system", path)
