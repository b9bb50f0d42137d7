import json
import os
import shutil
import tarfile
import tempfile
import unittest
from pathlib import Path

from hosts import eventually, three_hosts


class Copies(unittest.TestCase):
    def setUp(self):
        self.top = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.hosts = self.a, self.b, self.c = three_hosts(self.top)
        for host in self.hosts:
            self.addCleanup(host.kill)

    def up(self, **files):
        for host in self.hosts:
            host.start()
        self.a.open_notebook()
        self.save(self.a, **files)

    def save(self, writer, **files):
        for name, text in files.items():
            (writer.files / name).write_text(text)
        writer.settle()
        for host in self.hosts:
            if host.daemon:
                for name, text in files.items():
                    eventually(lambda host=host, name=name, text=text: (host.files / name).read_text() == text)

    def test_copies_exact_names_and_keeps_each_save(self):
        names = ["cafe\u0301", "caf\u00e9", os.fsdecode(b"r\xe9sum\xe9"), "-a *\n", "x" * 255]
        self.up(thesis="good", **{name: "text" for name in names})
        (self.a.files / "link").symlink_to("/etc")
        (self.a.files / "empty").mkdir()
        self.save(self.a, thesis="")
        self.save(self.a, thesis="autosave")
        for host in self.hosts:
            host.settle()
            self.assertCountEqual(os.listdir(host.files), [*names, "thesis", "link", "empty"])
            self.assertEqual(os.readlink(host.files / "link"), "/etc")
            self.assertEqual(set(host.texts("history/*/thesis")), {"good", "", "autosave"})
            self.assertEqual(json.loads(host.run("check", "node0", "node1", "node2")), {"copy": "current", "warnings": []})

    def test_standby_changes_no_live_file(self):
        self.up(kept="work", damaged="work")
        before = (self.b.files / "damaged").stat()
        (self.b.files / "damaged").write_text("junk")
        os.utime(self.b.files / "damaged", ns=(before.st_atime_ns, before.st_mtime_ns))
        (self.b.files / "kept").unlink()
        (self.b.files / "own").write_text("mine")
        self.c.kill()
        for name in ("files", "history"):
            shutil.rmtree(self.c.top / name)
            (self.c.top / name).mkdir()
        self.c.start()
        self.save(self.a, later="work")
        for host in self.hosts:
            eventually(lambda host=host: host.texts("files/*") == ["work"] * 3 and host.texts("history/set-aside/*/*") == ["junk", "mine"])
        self.assertIn("'damaged', 'own'", self.b.run("check"))
        self.a.run("discard", *json.loads(self.a.run("status"))["set_aside"])
        eventually(lambda: not self.b.texts("history/set-aside/*/*"))

    def test_notebook_takes_the_last_save_to_its_next_host(self):
        self.up(thesis="first")
        (self.a.files / "thesis").write_text("last")
        self.b.open_notebook()
        self.assertEqual(self.b.texts("files/*"), ["last"])
        self.a.notebook.wait(60)
        self.save(self.b, thesis="next", broken="settings")
        self.assertEqual(self.a.texts("history/set-aside/*/*"), [])
        self.c.run("set-aside", "broken")
        self.a.open_notebook()
        self.assertEqual(self.a.texts("files/*"), ["next"])

    def test_refuses_old_files_and_sets_aside_those_of_a_replaced_writer(self):
        self.up(branch="first", deleted="old")
        self.a.kill("daemon")
        (self.a.files / "branch").write_text("alone")
        self.b.mount()
        self.assertIn("node0 has newer files", self.b.gate())
        self.c.kill()
        self.assertIn("node0, node2 may have newer files", self.b.gate())
        self.b.kill()
        # A loopback address cannot be down.
        self.b.start(without="node0")
        self.c.start()
        self.b.open_notebook()
        (self.b.files / "deleted").unlink()
        self.save(self.b, branch="second")
        self.a.start()
        self.a.notebook.wait(120)
        for host in self.hosts:
            host.settle()
            self.assertEqual(host.texts("files/*"), ["second"])
        eventually(lambda: self.b.texts("history/set-aside/*/*") == ["alone"])

    def test_backup_has_the_live_files_and_is_added_on_the_writer(self):
        self.up(damaged="work")
        copy = max(self.b.history.glob("*/damaged"))
        before = copy.stat()
        copy.write_text("junk")
        os.utime(copy, ns=(before.st_atime_ns, before.st_mtime_ns))
        (self.a.files / "new").write_text("now")
        self.assertEqual(self.b.run("pack", self.top / "backup.tar"), "")
        with tarfile.open(self.top / "backup.tar") as archive:
            self.assertEqual([archive.extractfile(name).read() for name in ("./damaged", "./new")], [b"work", b"now"])
        (self.a.files / "new").unlink()
        (self.top / "backup.tar").rename(self.c.top / "incoming/1.tar")
        self.c.settle()
        self.assertEqual(self.a.texts("files/*"), ["now", "work"])

    def test_takes_over_the_directories_of_syncthing(self):
        for host in self.hosts:
            for name in ("files/.stfolder", "state/index-v0.14.0.db", "versions/sub"):
                (host.top / name).mkdir(parents=True)
            (host.top / "versions/sub/thesis").write_text(host.name)
            (host.files / "thesis").write_text("late" if host is self.c else "live")
        self.b.mount()
        for host in self.hosts:
            host.start()
        eventually(lambda: self.b.texts("history/old-versions/*/sub/thesis") == ["node0", "node1", "node2"])
        eventually(lambda: self.b.texts("history/set-aside/*/*") == ["late"])
        for host in self.hosts:
            self.assertEqual(host.texts("files/*"), ["live"])

    def test_host_with_another_secret_gets_nothing(self):
        self.a.start()
        self.b.start()
        self.a.open_notebook()
        self.save(self.a, thesis="work")
        (self.c.top / "secret").write_text("other")
        self.c.start()
        self.c.settle()
        self.assertIn("not connected to node0, node1", self.c.run("--seconds=0", "check", "node0", "node1"))
        self.assertEqual(self.c.texts("files/*"), [])
