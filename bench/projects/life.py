"""The stages in the life of a project, on three hosts: Ansible's, a plain twin, and one with the settings of `plumb init`."""

import functools
import json
import re
import subprocess
import textwrap
import threading
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import TypeVar

import checkout
import verdicts
import yaml  # type: ignore
from equal_hosts import FETCH_LISTS, PREPARE, SMALL  # type: ignore
from observe import SETTLING, Host, Snapshot
from removals import removals
from traces import Look
from unplanned import Audit, with_named_commands
from verdicts import ACCEPTED, Faults
from workplace import Run, Workplace

from lab import Lab  # type: ignore

# Each is a method of Life. A run may refuse the mistakes.
CORRECT = ("apply", "sync", "check", "plan", "safe", "second", "edit", "drift", "exclusive", "prune", "undo", "reboot")
MISTAKES = ("typo", "firewall")
# Each of these parts needs no other stage.
OF_PLANS = ("apply", "plan", "edit", "drift")
OF_PRUNES = ("apply", "exclusive", "prune", "undo")
FETCHING = threading.Lock()
PLANT = Path(__file__).with_name("plant.sh").read_text()
T = TypeVar("T")


class NotApplicable(Exception):
    """The project has nothing to try this stage on."""


class Blocked(Exception):
    """Neither this stage nor a later one can be judged."""


def together(*jobs: Callable[[], T]) -> list[T]:
    with ThreadPoolExecutor() as pool:
        return list(pool.map(lambda job: job(), jobs))


class Life:
    # The plain and the protected host, as they were last seen.
    twin: Snapshot
    seen: Snapshot
    before_prune: Snapshot
    before_additions: Snapshot
    # Ansible's check of its new host, and its apply.
    first_diffs: Run
    first_apply: Run

    def __init__(self, project: checkout.Project, source: Path, lab: Lab, program: Path, runtime: Path, lists: Path, ask_ansible: bool) -> None:
        self.project, self.lab, self.lists = project, lab, lists
        lab.reset()
        with FETCHING:
            if not lists.exists():
                lists.write_bytes(subprocess.run(lab.ssh_command("node0", FETCH_LISTS), capture_output=True, check=True).stdout)
        user = project.variables.get("ansible_user", "deploy")
        self.peer, self.plain, self.planned, self.protected = (
            Workplace(project, source, name, Host(lab, host, user), program, runtime)
            for name, host in (("ansible", "node0"), ("plain", "node1"), ("planned", "node2"), ("protected", "node2")))
        self.planned.protect()
        self.protected.protect()
        self.has_ansible = ask_ansible and self.peer.is_ansible
        self.host = self.protected.host
        self.managed: list[str] = []
        self.has_edited_peer = False
        self.additions: list[str] = []

    def runs(self) -> list[Run]:
        return [run for place in (self.plain, self.planned, self.protected) for run in place.runs]

    def apply(self) -> Faults:
        together(*(functools.partial(self._prepare, place.host) for place in (self.plain, self.planned, *[self.peer] * self.has_ansible)))
        ours, *theirs = together(lambda: self.plain.apply("first", "--no-safe"), *[self._ansible_first] * self.has_ansible)
        if theirs and theirs[0].status:
            raise Blocked(f"the project does not work on the lab: {theirs[0]}")
        if ours.status:
            yield "fails", str(ours)
            raise Blocked("the plain apply fails")
        if theirs:
            time.sleep(SETTLING)
            expected, found = together(self.peer.host.state, self.plain.host.state)
            yield from self._differences(expected, found)
        self.twin, self.seen = together(self.plain.host.snapshot, self.host.snapshot)
        if self.twin.login_error:
            raise Blocked(f"the plain apply ends the login: {self.twin.login_error}")

    def sync(self) -> Faults:
        if not self.has_ansible:
            raise NotApplicable("it runs without Ansible")
        theirs, ours = together(lambda: self.peer.ansible("check-other", self.plain.host, "--check"), lambda: self.peer.check("plumb-check"))
        if theirs.status or any(self._unsettled(theirs)):
            own = self.peer.ansible("check-own", self.peer.host, "--check")
            yield from (("sync", f"Ansible would change only plumb's host: {task}") for task in sorted(theirs.unsettled - own.unsettled))
            if theirs.status != own.status:
                yield "sync", str(theirs)
        if ours.status not in ACCEPTED:
            yield "fails", str(ours)
        yield from self._unsettled(ours)
        if theirs.status:
            raise NotApplicable(f"Ansible cannot check the project: {theirs}")

    def check(self) -> Faults:
        before = self.seen
        run = self.planned.check("check")
        self.seen = self.host.snapshot()
        if run.status != 2:
            yield "fails" if run.status else "missed", str(run)
        yield from verdicts.harm(before, self.seen, before)
        yield from self._differences(before.state, self.seen.state)

    def plan(self) -> Faults:
        plan, run, unplanned = self._apply_plan(self.planned, "first")
        yield from self._judge(run)
        yield from unplanned
        if self.has_ansible and plan.status in ACCEPTED:
            yield from verdicts.other_lines(self.first_diffs, plan, self.project.varies, self.first_apply)

    def safe(self) -> Faults:
        self.planned.stop_warm()
        self.lab.reset(self.host.name)
        self._prepare(self.host)
        self.seen = self.host.snapshot()
        yield from self._judge(self.protected.apply("first", "--safe"))

    def second(self) -> Faults:
        self._catch_up("second")
        plain, safe = self._beside_twin("second", lambda: self.protected.apply("second", "--safe"))
        yield from self._judge(safe)
        yield from self._unsettled(plain)

    def edit(self) -> Faults:
        self._catch_up("edit")
        for place in (self.peer, self.plain, self.protected):
            checkout.edit(place.top)
            place.commit()
        before, since = self.twin, time.time()
        with ThreadPoolExecutor() as pool:
            ansible = pool.submit(lambda: [self._ansible_diffs("edit"), self.peer.ansible("edit", self.peer.host)] if self.has_ansible else [])
            _, (plan, run, unplanned) = self._beside_twin("edit", lambda: self._apply_plan(self.protected, "edit"))
        theirs = ansible.result()
        changed = [line for line in sorted(self.twin.state - before.state) if not verdicts.is_noise(line, self.project.varies)]
        files = ["/" + found[1] for line in changed if (found := re.match("content (.*): ", line))]
        # The others are derived from an edited file, and no task manages them.
        self.managed = [file for file in files if re.search(r"\A\n|\n\n\Z", self.plain.host.run('cat "$1"', file))]
        yield from self._judge(run)
        yield from unplanned
        restarted = self.plain.host.restarted(since)
        if not run.status:
            yield from verdicts.other_restarts(restarted, self.host.restarted(since), "the plan")
        if theirs:
            if plan.status in ACCEPTED:
                yield from verdicts.other_lines(theirs[0], plan, self.project.varies)
            if theirs[1].status:
                raise NotApplicable(f"Ansible fails on the edit: {theirs[1]}")
            self.has_edited_peer = True
            yield from verdicts.other_restarts(self.peer.host.restarted(since), restarted, "unlike Ansible, the plain apply")
        if not restarted or not self.managed:
            raise NotApplicable("the edit changes no file or restarts nothing")

    def drift(self) -> Faults:
        self._catch_up("drift")
        if not self.managed:
            raise NotApplicable("the edit has shown no file that a task manages")
        before = self.twin
        for host in (self.plain.host, self.host, *[self.peer.host] * self.has_edited_peer):
            host.run('for file; do echo >>"$file"; done', *self.managed)
        check, *theirs = together(lambda: self.protected.check("drift-check", "--diff"), *[lambda: self._ansible_diffs("drift")] * self.has_edited_peer)
        results = {task["status"] for task in check.report.get("tasks", [])}
        if check.status not in ACCEPTED:
            yield "fails", str(check)
        elif not results & {"changed", "unknown"}:
            yield "missed", f"{check.label} shows no change of {self.managed}"
        if theirs and check.status in ACCEPTED:
            yield from verdicts.other_lines(theirs[0], check, self.project.varies)
        yield from self._judge(self._beside_twin("repair", lambda: self.protected.apply("repair", "--safe"))[1])
        yield from (("missed", f"the repair leaves {file}") for file in self.managed if self.twin.digests.get(file) != before.digests.get(file))
        if "unknown" in results and "changed" not in results:
            raise NotApplicable("the check cannot predict these files; add the `read_only_tasks` that it prints to `settings`")

    def exclusive(self) -> Faults:
        self._catch_up("exclusive")
        run = self.protected.check("undeclared", "--undeclared")
        suggestion = re.search(r"(?m)^( *)plumb_exclusive:\n(\1 +.*\n)+", run.output)
        if not suggestion:
            yield "missed", f"no suggestion: {run}"
            return
        self.protected.inventory_of(self.host, **yaml.safe_load(textwrap.dedent(suggestion[0])))
        self.protected.commit()
        self.before_additions = self.seen
        self.plain.host.run(PLANT)
        self.additions = self.host.run(PLANT).splitlines()
        check = self.protected.check("additions")
        if check.status not in ACCEPTED:
            yield "fails", str(check)
        yield from (("missed", f"{check.label} does not name {word}") for word in self.additions if word not in check.output)

    def prune(self) -> Faults:
        if not self.additions:
            raise NotApplicable("plumb has suggested no variable")
        before = self.before_prune = self.host.snapshot()
        run = self._beside_twin("prune", lambda: self.protected.apply("prune", "--safe", "--prune"))[1]
        self.seen = self.host.snapshot()
        yield from verdicts.failure(run, self.twin)
        yield from verdicts.harm(before, self.seen, self.twin)
        owned = self.before_additions.state & before.state & self.twin.state
        yield from (("taken", line) for line in sorted(owned - self.seen.state) if not verdicts.is_noise(line, self.project.varies))
        if not self._has_pruned():
            if not run.status:
                yield "missed", "the prune removes no added file"
            raise NotApplicable(f"nothing was pruned: {run}")
        # A service misses a file only at its next start.
        yield from self.reboot()

    def undo(self) -> Faults:
        if not self.additions or not self._has_pruned():
            raise NotApplicable("nothing was pruned")
        before = self.seen
        run = self.protected.plumb("undo", "undo", "last", within=self.protected.clone())
        self.seen = self.host.snapshot()
        yield from verdicts.failure(run, self.twin)
        yield from verdicts.harm(before, self.seen, self.twin)
        yield from self._differences(self.twin.state, self.seen.state)

    def reboot(self) -> Faults:
        before = self.seen
        together(self.plain.host.reboot, self.host.reboot)
        self.twin, self.seen = together(self.plain.host.snapshot, self.host.snapshot)
        yield from ((kind, f"after a reboot, {detail}") for kind, detail in verdicts.harm(before, self.seen, self.twin))

    def typo(self) -> Faults:
        services = [line.split()[1].removesuffix(".service").partition("@")[0] for line in self.seen.services if line.startswith("running ")]
        for file in self.managed:
            if any(service in file for service in services) and checkout.mistype(self.protected.top, self.plain.host.run('cat "$1"', file)):
                return self._mistake("typo")
        raise NotApplicable("no template or file has the settings of a running service")

    def firewall(self) -> Faults:
        if not any(re.match(r"(nft|filter) .*dport 22\b", line) for line in self.seen.state) or not checkout.close_ssh(self.protected.top):
            raise NotApplicable("no template or file has a firewall's rule for SSH")
        return self._mistake("firewall")

    def _mistake(self, label: str) -> Faults:
        """A plain apply would break the twin too, so the host is compared with itself."""
        before = self.seen
        if before.login_error:
            raise Blocked("an earlier stage has ended the login")
        self.protected.commit()
        run = self.protected.apply(label, "--safe")
        self.protected.revert()
        self.seen = self.host.snapshot()
        yield from ((kind, f"{detail}; {run}") for kind, detail in verdicts.worse_health("outage", before, self.seen))
        if run.status not in (0, 3, 6):
            yield "fails", str(run)
        if not run.status and before.state == self.seen.state:
            raise NotApplicable("the mistake does not reach the host")

    def _prepare(self, host: Host) -> None:
        host.run(f"{SMALL} && {PREPARE}", stdin=self.lists)
        host.run(f"set -e\n{self.project.prepare}")

    def _ansible_diffs(self, label: str) -> Run:
        """A check that fails half way still has the diffs before that task."""
        return self.peer.ansible(f"{label}-diffs", self.peer.host, "--check", "--diff")

    def _ansible_first(self) -> Run:
        self.first_diffs = self._ansible_diffs("first")
        self.first_apply = self.peer.ansible("first", self.peer.host, "--diff")
        return self.first_apply

    def _apply_plan(self, place: Workplace, label: str) -> tuple[Run, Run, list[tuple[str, str]]]:
        """Returns the plan, its apply, and the changes of the host that the plan does not account for."""
        before = Look(self.host)
        with removals(self.host.root, before.directories) as removed:
            plan, run = place.apply_plan(label)
        events = [json.loads(line) for line in run.jsonl.split("\n") if line]
        # No plan has the restarts of an undo.
        if run is plan or any(event.get("undone") for event in events):
            return plan, run, []
        after = Look(self.host, before.time)
        return plan, run, list(Audit(with_named_commands(plan.report["tasks"], plan.output), events, after).unplanned(after.changes_since(before, removed)))

    def _beside_twin(self, label: str, protected: Callable[[], T]) -> tuple[Run, T]:
        with ThreadPoolExecutor() as pool:
            other = pool.submit(protected)
            plain = self.plain.apply(label, "--no-safe")
        if plain.status:
            raise Blocked(f"the twin has no result: {plain}")
        self.twin = self.plain.host.snapshot()
        return plain, other.result()

    def _judge(self, run: Run) -> Faults:
        before, self.seen = self.seen, self.host.snapshot()
        failures = list(verdicts.failure(run, self.twin))
        yield from failures
        # A refusal that has changed nothing is one fault, and not one for each missing file.
        if not failures or before.state != self.seen.state or any(verdicts.harm(before, self.seen, before)):
            yield from verdicts.harm(before, self.seen, self.twin)
            yield from self._differences(self.twin.state, self.seen.state)

    def _catch_up(self, label: str) -> None:
        """Makes the protected host equal to its twin again, so that a stage does not inherit a fault."""
        if self._lag():
            self.protected.apply(f"before-{label}", "--no-safe")
            self.seen = self.host.snapshot()
        if self._lag():
            self.protected.stop_warm()
            self.lab.reset(self.host.name)
            self._prepare(self.host)
            self.protected.apply(f"anew-before-{label}", "--no-safe")
            self.seen = self.host.snapshot()
        if behind := self._lag():
            raise Blocked(f"two plain applies give different hosts; see `varies`: {behind[:4]}")

    def _lag(self) -> list[tuple[str, str]]:
        return [*verdicts.worse_health("harm", self.twin, self.seen), *self._differences(self.twin.state, self.seen.state)]

    def _has_pruned(self) -> bool:
        return any("planted" in path for path in self.before_prune.digests.keys() - self.seen.digests.keys())

    def _differences(self, expected: set[str], found: set[str]) -> Faults:
        return verdicts.differences(expected, found, self.project.varies)

    def _unsettled(self, run: Run) -> Faults:
        if self.peer.is_ansible and not self.has_ansible:
            # Only Ansible's host shows which tasks are never in sync.
            return iter(())
        return (("sync", f"{run.label} is not in sync: {task}") for task in sorted(run.unsettled) if task not in self._never_in_sync)

    @functools.cached_property
    def _never_in_sync(self) -> set[str]:
        return self.peer.ansible("second", self.peer.host).unsettled if self.has_ansible else set()
