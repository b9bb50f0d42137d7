"""What notebook_sync.py does with files that changed while Syncthing did not run. Arguments: its directory, an empty one."""
import importlib
import os
import sys
import time
from pathlib import Path

sys.path.insert(0, sys.argv[1])
program = importlib.import_module("notebook_sync")
top = Path(sys.argv[2])
files, index = top / "files", top / "state/index-v0.14.0.db"
for directory in (files / ".stfolder", index, top / "incoming", top / "outside"):
    directory.mkdir(parents=True)
(files / "same").write_text("same")
(index / "log").touch()

program.distrust_offline_changes(top)
assert index.exists()

time.sleep(0.05)
(files / "edited").write_text("edit")
(files / "sub").mkdir()
for name in ("old.txt", "only", "sub/file"):
    (files / name).write_text("old")
    os.utime(files / name, (1, 1))
program.distrust_offline_changes(top)
assert not index.exists()
assert sorted(path.name for path in files.rglob("*") if path.is_file()) == ["edited", "same"]

# What the other hosts have.
(files / "old.txt").write_text("new")
(files / "sub").rmdir()
(files / "sub").symlink_to(top / "outside")
program.add_incoming(top)
assert (files / "old.txt").read_text() == "new"
assert [path.read_text() for path in files.glob("old.sync-conflict-*.txt")] == ["old"]
assert (files / "only").read_text() == "old"
assert len(list(files.glob("sub*/file"))) == 1
assert not any((top / "outside").iterdir())
assert not any((top / "incoming").iterdir())
