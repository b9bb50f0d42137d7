import importlib
import subprocess
import sys
import tempfile
import unittest
from dataclasses import replace
from pathlib import Path

from hosts import PROGRAM

sys.path.insert(0, str(PROGRAM.parent))
peers, store = map(importlib.import_module, ("peers", "store"))
SAMPLES = Path(__file__).parents[1] / "released"


class Released(unittest.TestCase):
    def test_continues_the_copy_and_the_history(self) -> None:
        for release in "0.4.0", "0.7.0":
            with self.subTest(release):
                self.continue_with(SAMPLES / release / "notebook.tar")

    def continue_with(self, sample: Path) -> None:
        top = Path(self.enterContext(tempfile.TemporaryDirectory()))
        # Not tarfile, which rounds the times that the digest of a snapshot covers.
        subprocess.run(["tar", "-xpf", sample, "--no-same-owner", "-C", top], check=True)
        copy = store.Store(peers.Settings("node0", {}, 0, str(top), "", "", 30, 100))
        newest = copy.history.snapshots()[-1]

        copy.verify()
        copy.mirror()

        self.assertEqual((copy.head.name, copy.head.term > 0, len(copy.discarded)), (newest, True, 1))
        self.assertEqual([(copy.history.path / name / "notes").read_text() for name in copy.history.extras()], ["aside"])
        self.assertEqual([(top / "files" / name).read_text() for name in ("link", "data/caf\u00e9")], ["second", "kept"])

        (top / "files/thesis").write_text("third")
        copy.capture(replace(copy.head, final=False))

        self.assertEqual([(copy.history.path / name / "thesis").read_text() for name in copy.history.snapshots()], ["first", "second", "third"])
