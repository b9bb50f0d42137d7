import importlib
import os
import sqlite3
import subprocess
import sys
import tempfile
import time
import unittest
from contextlib import closing
from pathlib import Path

from hosts import PROGRAM

sys.path.insert(0, str(PROGRAM.parent))
capture, history, incoming, trees = map(importlib.import_module, ("capture", "history", "incoming", "trees"))


def git(directory, *words):
    return subprocess.check_output(["git", "-C", directory, "-c", "user.name=a", "-c", "user.email=a@example.com", *words], text=True)


class Snapshots(unittest.TestCase):
    def setUp(self):
        self.top = Path(self.enterContext(tempfile.TemporaryDirectory()))
        for name in ("files", "history", "state"):
            (self.top / name).mkdir()
        self.files, self.last, self.moment = self.top / "files", self.top / "none", time.time() - 100

    def begin(self):
        self.moment += 1
        previous, self.last = self.last, self.top / "history" / history.name_of(self.moment, "node0")
        return capture.Capture(self.files, previous, trees.scan(previous), self.last)

    def commit(self, message):
        git(self.files, "init", "-q")
        git(self.files, "commit", "-q", "--allow-empty", "-m", message)

    def test_repository_is_sound_if_git_works_during_the_copy(self):
        for packs in (True, False):
            self.commit("before")
            snapshot = self.begin()
            self.commit("meanwhile")
            if packs:
                git(self.files, "gc", "-q")
            snapshot.write()
            git(self.last, "fsck", "--no-progress")
            self.assertEqual(git(self.last, "log"), git(self.files, "log"))

    def test_database_is_copied_with_its_journal(self):
        with closing(sqlite3.connect(self.files / "db")) as database:
            database.executescript("pragma cache_size = 1; create table t (v)")
            database.executemany("insert into t values (?)", [("a" * 1000,)] * 500)
            database.commit()
            snapshot = self.begin()
            database.execute("update t set v = upper(v)")
            snapshot.write()
        with closing(sqlite3.connect(self.last / "db")) as copy:
            self.assertEqual(copy.execute("select distinct v from t").fetchall(), [("a" * 1000,)])

    def test_finds_an_edit_that_keeps_size_and_time(self):
        for text in ("old", "new"):
            (self.files / "photo").write_text(text)
            os.utime(self.files / "photo", (1, 1))
            snapshot = self.begin()
            snapshot.reveal_edits(0)
            snapshot.write()
        self.assertEqual((self.last / "photo").read_text(), "new")

    def test_name_can_change_its_type(self):
        for make in ("echo >x", "mkdir -p x/y; echo >x/y/z", "ln -s .. x", "mkdir x", "echo >x", "true"):
            subprocess.run(["sh", "-c", f"rm -rf x; {make}"], cwd=self.files, check=True)
            self.begin().write()
            self.assertEqual(trees.scan(self.last), trees.scan(self.files), make)

    def test_output_of_a_job_does_not_displace_other_versions(self):
        for number in range(6):
            (self.files / "results").write_bytes(os.urandom(400_000 + number))
            (self.files / "thesis").write_text("x" * (20_000 + number))
            self.begin().write()
        history.History(self.top, 30, 1).thin(self.last.name)
        self.assertEqual(len(list(self.top.glob("history/*/thesis"))), 6)
        self.assertEqual(sorted(path.stat().st_size for path in self.top.glob("history/*/results")), [400_003, 400_004, 400_005])
        self.assertEqual([path.read_text() for path in self.top.glob("history/*/REMOVED*")], ["results\n"] * 3)

    def test_keeps_a_deletion_that_exceeds_the_limit(self):
        (self.files / "data").write_bytes(os.urandom(3_000_000))
        self.begin().write()
        (self.files / "data").unlink()
        self.begin().write()
        history.History(self.top, 30, 1).thin(self.last.name)
        self.assertEqual(len(list(self.top.glob("history/*/data"))), 1)

    def test_directories_do_not_displace_versions(self):
        for number in range(25):
            (self.files / str(number)).mkdir()
        for number in range(15):
            (self.files / "thesis").write_text("x" * (20_000 + number))
            self.begin().write()
        history.History(self.top, 30, 1).thin(self.last.name)
        self.assertEqual(min(self.top.glob("history/*/thesis")).stat().st_size, 20_000)
        self.assertEqual(list(self.top.glob("history/*/REMOVED*")), [])

    def test_what_is_set_aside_can_be_read_and_removed(self):
        subprocess.run(["sh", "-c", "mkdir -p a/b && touch a/b/c && chmod 0 a/b/c a/b && chmod 500 a"], cwd=self.files, check=True)
        history.History(self.top, 30, 1).add_extra(self.files, history.SET_ASIDE, "node0")
        self.assertEqual([path.stat().st_mode & 0o777 for path in sorted(self.top.glob("history/set-aside/*/**/[abc]"))], [0o700, 0o700, 0o400])

    def test_snapshots_of_a_job_do_not_displace_saves(self):
        kept = history.History(self.top, 30, 100)
        for number in range(60):
            (self.files / "log").write_text("x" * number)
            if number < 5:
                (self.files / "thesis").write_text("x" * number)
            self.begin().write()
            kept.thin(self.last.name)
        self.assertEqual({path.stat().st_size for path in self.top.glob("history/*/thesis")}, set(range(5)))
        self.assertLess(len(kept.snapshots()), 30)

    def test_keeps_saves_then_hours_then_days(self):
        now = 100 * history.DAY
        names = [history.name_of(moment, "a") for moment in range(now - 40 * history.DAY, now, 120)]
        ages = [now - history.time_of(name) for name in history.worth_keeping(names, 30, now)]
        self.assertLess(len(ages), 100)
        self.assertEqual({age // history.HOUR for age in ages if age < history.DAY}, set(range(24)))
        self.assertEqual({age // history.DAY for age in ages}, set(range(30)))
        self.assertIn(names[0], history.worth_keeping([names[0], names[-1]], 30, now))

    def test_archive_replaces_no_newer_file_and_rewinds_no_branch(self):
        self.commit("first")
        (self.files / "sub").mkdir()
        for name in ("old.txt", "only", "sub/file", "db", "db-journal"):
            (self.files / name).write_text("old")
        trees.run("tar", "-cf", self.top / "tar", "--mtime=@1", "-C", self.files, ".")
        self.commit("second")
        git(self.files, "gc", "-q")
        for name in ("only", "sub", "db-journal"):
            trees.remove(self.files / name)
        (self.files / "old.txt").write_text("new")
        (self.files / "sub").symlink_to(self.top / "state")
        incoming.add(self.top / "tar", self.files, self.top / "work", self.top / "aside")
        self.assertEqual(git(self.files, "log", "--format=%s"), "second\nfirst\n")
        self.assertEqual((self.files / "old.txt").read_text(), "new")
        self.assertEqual([path.read_text() for path in self.files.glob("old.sync-conflict-*.txt")], ["old"])
        self.assertEqual((self.files / "only").read_text(), "old")
        self.assertEqual(len(list(self.files.glob("sub*/file"))), 1)
        self.assertEqual(os.listdir(self.top / "state"), [])
        self.assertCountEqual(os.listdir(self.top / "aside"), [".git", "db-journal"])
