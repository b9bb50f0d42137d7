"""Finds the differences between Ansible's run of generated tasks and plumb's."""

import collections
import json
import re
from collections.abc import Iterable, Iterator
from typing import NamedTuple

import diffs  # type: ignore
from runs import Runs

# Files outside of the cases that always differ, or that the state shows.
IGNORED = r"\./(etc/(passwd|group|g?shadow|sub[ug]id)-? |var/lib/(dpkg/(status|info)|apt/extended)|srv/gen|etc/cron\.d/gen|var/spool/cron|tmp|root( |/\.)|var |var/lib( |/plumb)|var/tmp|run|work)"
FILE = re.compile(r"(/.*?) ([-dlp][-rwxsStT]{9} .*?) ?")
WRITES = "a check writes"


class Difference(NamedTuple):
    """The head of intended.yml describes the kinds. Case 0 is what has no number."""

    case: int
    kind: str
    expected: str
    found: str


class Comparison:
    def __init__(self, runs: Runs, form: str) -> None:
        self.runs, self.form, self.cases = runs, form, {case.number: case for case in runs.cases}
        self.ansible = runs.statuses("ansible", "1")
        self.check, self.first, self.second = (runs.statuses(form, run) for run in ("check", "1", "2"))

    def differences(self) -> list[Difference]:
        """They have HERE for the directory of their case, and NN for its number."""
        facts = list(self._facts())
        # Other lines are right for a file that ends up with another text.
        lines = [each for each in self._lines() if not any(other.case == each.case and other.kind.startswith("file") for other in facts)]
        return [Difference(case, *(self._general(case, text) for text in texts)) for case, *texts in [*self._statuses(), *self._results(), *facts, *lines]]

    def _general(self, case: int, text: str) -> str:
        return re.sub(rf"([0-9a-f]{{40}})|(?<![\d.]){case}(?!\d)", lambda found: found[1] or "NN", text.replace(self.cases[case].directory, "HERE")) if case else text

    def _has_failed(self, case: int) -> bool:
        return ":" in self.first.get(case, "")

    def _statuses(self) -> Iterator[Difference]:
        for number, case in self.cases.items():
            theirs, check, first = (each[number].partition(":")[0] for each in (self.ansible, self.check, self.first))
            if theirs != first or first == "not run":
                yield Difference(number, "status", self.ansible[number], self.first[number])
            if self.runs.module.get("shared"):
                continue
            if check not in (first, "unknown") and not self._has_failed(number):
                yield Difference(number, "check", first, self.check[number])
            if self.second[number] == "changed" and not re.search(self.runs.module.get("always", "$^"), json.dumps(case.task, ensure_ascii=False)):
                yield Difference(number, "second apply", "ok", "changed")

    def _results(self) -> Iterator[Difference]:
        states = self.runs.state("ansible", "1"), self.runs.state(self.form, "1")
        for number, case in self.cases.items():
            # A failed task returns little, and not the same.
            for key in case.results if ":" not in self.ansible[number] and not self._has_failed(number) else []:
                prefix = f"{number} returns {key} "
                theirs, ours = (next((json.loads(fact.removeprefix(prefix)) for fact in state if fact.startswith(prefix)), "missing") for state in states)
                repeats_status = key.endswith((".changed", ".skipped")) and self.ansible[number] != self.first[number]
                # "-" stands for a value that Ansible does not return.
                if theirs not in (ours, "-") and not repeats_status:
                    yield Difference(number, key.replace(f"r{number}", "r"), *(json.dumps(each, ensure_ascii=False, sort_keys=True) for each in (theirs, ours)))

    def _facts(self) -> Iterator[Difference]:
        before, checked, ours, again = (self.runs.state(self.form, run) for run in ("0", "check", "1", "2"))
        their_start, theirs = (self.runs.state("ansible", run) for run in ("0", "1"))
        yield from (each._replace(kind=f"{WRITES} {each.kind}") for each in self._paired(before, checked))
        touched = {(each.case, each.kind) for each in self._paired(before, ours)}
        # This machine can have got packages since Ansible ran.
        for each in self._paired(theirs - (their_start - before), ours - (before - their_start)):
            # What a failed task of plumb has not done is part of its status.
            if (each.case, each.kind) in touched or not self._has_failed(each.case):
                yield each
        if not self.runs.module.get("shared"):
            yield from (each._replace(kind=f"second apply: {each.kind}") for each in self._paired(ours, again) if self.second.get(each.case) != "changed")
        outside = [{line for line in self.runs.read(f"{tool}.files").splitlines() if not re.match(IGNORED, line)} for tool in ("ansible", self.form)]
        if outside[0] != outside[1]:
            yield Difference(0, "other files", joined(outside[0] - outside[1]), joined(outside[1] - outside[0]))

    def _paired(self, expected: set[str], found: set[str]) -> Iterator[Difference]:
        values: dict[tuple[int, str], tuple[list[str], list[str]]] = collections.defaultdict(lambda: ([], []))
        for fact in sorted(expected ^ found):
            if " returns " not in fact:
                number = re.search(r"(?:/srv/gen/|[a-z_ ])([1-9]\d)(?!\d)", fact, re.IGNORECASE)
                file = FILE.fullmatch(fact)
                kind, value = (f"file {file[1]}", file[2]) if file else ("state", fact)
                values[int(number[1]) if number and int(number[1]) in self.cases else 0, kind][fact in found].append(value)
        return (Difference(*key, *map(joined, pair)) for key, pair in values.items())

    def _lines(self) -> Iterator[Difference]:
        theirs = diffs.of_ansible(self.runs.read("preview.out"), unnamed=True)
        ours = diffs.of_plumb(self.runs.read(f"{self.form}.check.statuses").replace("#plumb: ", "#Ansible: "))
        # Ansible's check runs no validator, and prints lines that its apply never writes.
        for number in (number for number in self.cases if ":" not in self.ansible[number] and not self._has_failed(number)):
            for each in diffs.compare(*([diff for diff in side if diff.task == str(number)] for side in (theirs, ours))):
                yield Difference(number, "diff", " ".join(each.ansible.lines()), " ".join(each.plumb.lines()) if each.plumb else "none")


def joined(values: Iterable[str]) -> str:
    return " | ".join(sorted(values)) or "none"
