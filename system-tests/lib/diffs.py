"""Compares the lines of files that `ansible-playbook --check --diff` and `plumb check --diff --report=jsonl=FILE` show.

    theirs = of_ansible(stdout_of_ansible)      # the default callback, without colours
    ours = of_plumb(Path("FILE").read_text())
    for difference in compare(theirs, ours):
        print(difference)
"""

import json
import re
from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass

# A secret, a control character, or a byte that is no UTF-8.
HIDDEN = re.compile(r"\*{8}|\\u[0-9a-f]{4}|\ufffd")
PRIVATE = re.compile(r"\(no lines of (.*): (?:other users cannot read it|a filter of git may encrypt|it has text that another task hides)")
HUNK = re.compile(r"@@ -\d+(?:,(\d+))? \+\d+(?:,(\d+))? @@")
BANNER = re.compile(r"(?:TASK|RUNNING HANDLER) \[(.*)\](?: \[CHECK MODE\])? \*{3,}")
CHANGED = re.compile(r"changed: \[(.+?)(?: -> .+?)?\]")


@dataclass(frozen=True)
class FileDiff:
    """What one task shows of one file. The path is None where Ansible does not name it: for a crontab, and for a new copy."""

    host: str
    task: str
    path: str | None
    added: tuple[str, ...]
    removed: tuple[str, ...]
    private: bool = False

    def lines(self) -> list[str]:
        return [f"-{line}" for line in self.removed] + [f"+{line}" for line in self.added]


@dataclass(frozen=True)
class Difference:
    """A diff of Ansible that plumb lacks, and what plumb shows instead, if anything."""

    ansible: FileDiff
    plumb: FileDiff | None

    def __str__(self) -> str:
        ours = self.plumb.lines()[:12] if self.plumb else "no lines"
        where = self.ansible.path or (self.plumb and self.plumb.path) or "a file"
        return f'lines of {where} in "{self.ansible.task}" on {self.ansible.host}: Ansible {self.ansible.lines()[:12]}; plumb {ours}'


def of_ansible(output: str, unnamed: bool = False) -> list[FileDiff]:
    """Returns the diffs of files. Those of attributes and of `no_log` are left out.

    So are those without a name, unless `unnamed` is set: some are of a file, as with pam_limits, and others of a host name or a mode.
    """
    lines = output.split("\n")
    found: list[FileDiff] = []
    waiting: list[tuple[str | None, tuple[str, ...], tuple[str, ...]]] = []
    task, at = "", 0
    while at < len(lines):
        line = lines[at]
        at += 1
        if banner := BANNER.match(line):
            task, waiting = banner[1], []
        elif changed := CHANGED.match(line):
            # A diff comes before the line that names its host.
            found += [FileDiff(changed[1], task, *each) for each in waiting]
            waiting = []
        elif line.startswith("--- before") and at < len(lines) and lines[at].startswith("+++ after"):
            before, after = line.partition(": ")[2], lines[at].partition(": ")[2]
            added, removed, at = _hunks(lines, at + 1)
            if (before or after or unnamed) and not before.endswith("(file attributes)") and "Diff output has been hidden" not in "".join(added):
                # Without a former file, the other header names the source of a copy.
                path = (after if before == "/dev/null" else before).removesuffix(" (content)")
                waiting.append((path if path.startswith("/") else None, added, removed))
    return found


def of_plumb(jsonl: str) -> list[FileDiff]:
    """Returns the diffs that have lines or withhold private ones, from a report in the format `jsonl`."""
    found = []
    for event in (json.loads(line) for line in jsonl.split("\n") if line):
        for diff in event.get("diffs", []):
            lines = diff.split("\n")
            at = 0
            # One change can have several files, and notes between them.
            while at < len(lines):
                header = lines[at]
                added, removed, end = _hunks(lines, at + 2)
                if header.startswith("--- ") and (added or removed):
                    found.append(FileDiff(event["host"], event["task"], header[4:].removesuffix(" (before)"), added, removed))
                    at = end
                else:
                    if private := PRIVATE.match(header):
                        found.append(FileDiff(event["host"], event["task"], private[1], (), (), private=True))
                    at += 1
    return found


def compare(ansible: Iterable[FileDiff], plumb: Iterable[FileDiff]) -> list[Difference]:
    """Returns the diffs of Ansible for which plumb has none with the same lines. Further diffs of plumb are no difference."""
    left = list(plumb)
    missing = []
    # Those with a path first, so that one without cannot take their partner.
    for theirs in sorted(ansible, key=lambda diff: diff.path is None):
        same = [ours for ours in _of_the_same_file(theirs, left) if (_is_same_task(theirs, ours) if ours.private else have_same_lines(theirs, ours))]
        if same:
            left.remove(max(same, key=lambda ours: (_is_same_task(theirs, ours), not ours.private)))
        else:
            missing.append(theirs)
    return [Difference(theirs, next((ours for ours in _of_the_same_file(theirs, left) if _is_same_task(theirs, ours)), None)) for theirs in missing]


def have_same_lines(ansible: FileDiff, plumb: FileDiff) -> bool:
    """Two algorithms can disagree on which lines have moved, so a line that is both removed and added does not count."""
    one, other = Counter(ansible.added + plumb.removed), Counter(plumb.added + ansible.removed)
    first, second = list((one - other).elements()), list((other - one).elements())
    for masked, plain in ((first, second), (second, first)):
        # The longest first: a line that is masked as a whole fits any other.
        for line in sorted(filter(HIDDEN.search, masked), key=len, reverse=True):
            pattern = re.compile(".*".join(map(re.escape, HIDDEN.split(line))), re.DOTALL)
            partner = next(filter(pattern.fullmatch, plain), None)
            if partner is not None:
                masked.remove(line)
                plain.remove(partner)
    return not first and not second


def _of_the_same_file(theirs: FileDiff, plumb: Sequence[FileDiff]) -> list[FileDiff]:
    return [ours for ours in plumb if ours.host == theirs.host and (theirs.path in (None, ours.path) or _is_same_task(theirs, ours))]


def _is_same_task(theirs: FileDiff, ours: FileDiff) -> bool:
    """Ansible puts the name of the role in front."""
    return theirs.task.rpartition(" : ")[2] == ours.task.rpartition(" : ")[2]


def _hunks(lines: Sequence[str], at: int) -> tuple[tuple[str, ...], tuple[str, ...], int]:
    """Returns the added and the removed lines of the hunks that begin at an index, and the index behind them."""
    added, removed = [], []
    while at < len(lines) and (hunk := HUNK.match(lines[at])):
        old, new = int(hunk[1] or 1), int(hunk[2] or 1)
        at += 1
        while at < len(lines) and lines[at].startswith((" ", "+", "-", "\\") if old > 0 or new > 0 else "\\"):
            sign, text = lines[at][0], lines[at][1:].removesuffix("\r")
            old -= sign in " -"
            new -= sign in " +"
            if sign == "+":
                added.append(text)
            elif sign == "-":
                removed.append(text)
            at += 1
    return tuple(added), tuple(removed), at
