"""Adds an archive, from a backup or from an old container, to the live files. It replaces nothing."""
import os
import time
from pathlib import Path

import trees
from capture import JOURNAL


def is_directory(path: Path) -> bool:
    return path.is_dir() and not path.is_symlink()


def conflict_name(path: Path) -> Path:
    stem = os.fsencode(path.stem)[:180].decode(errors="ignore")
    return path.with_name(f"{stem}.sync-conflict-{time.strftime('%Y%m%d-%H%M%S')}-{os.urandom(4).hex()[:7].upper()}{path.suffix[:12]}")


def merge(source: Path, target: Path, aside: Path) -> None:
    """Moves a tree into another. Of two different files, the newer gets the name and the older stays beside it."""
    for directory in filter(is_directory, (source, target)):
        trees.unlock(directory)
    if not os.path.lexists(target):
        source.rename(target)
    elif is_directory(source) and is_directory(target):
        if source.name.endswith(".git"):
            choose_repository(source, target, aside)
        else:
            merge_children(source, target, aside)
    elif trees.same_content(source, target):
        source.unlink()
    elif is_directory(target) or not is_newer(source, target):
        source.rename(conflict_name(target))
    else:
        target.rename(conflict_name(target))
        source.rename(target)


def is_newer(one: Path, other: Path) -> bool:
    return one.lstat().st_mtime > other.lstat().st_mtime


def merge_children(source: Path, target: Path, aside: Path) -> None:
    # SQLite would apply the journal of the older database to the newer.
    for name in filter(JOURNAL.search, {*os.listdir(source), *os.listdir(target)}):
        database = JOURNAL.sub("", name)
        if (source / database).is_file() and (target / database).is_file():
            older = target if is_newer(source / database, target / database) else source
            if (older / name).is_file():
                trees.move(older / name, aside / name)
    for name in os.listdir(source):
        merge(source / name, target / name, aside / name)


def choose_repository(source: Path, target: Path, aside: Path) -> None:
    """Keeps the newer as a whole. In a mixture, an old reference would rewind its branch."""
    offered, present = trees.scan(source), trees.scan(target)
    if trees.last_modified(offered) > trees.last_modified(present):
        trees.move(target, aside)
        source.rename(target)
    elif offered != present:
        trees.move(source, aside)


def add(archive: Path, files: Path, work: Path, aside: Path) -> None:
    trees.remove(work)
    work.mkdir()
    trees.require_space(work, archive.stat().st_size)
    trees.run("tar", "-xpf", archive, "-C", work)
    merge(work, files, aside)
    trees.remove(work)
