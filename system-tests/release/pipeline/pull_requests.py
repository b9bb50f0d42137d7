"""The pull requests of requests.yml, through GitHub's and GitLab's recipes in turn."""

import json
import shutil
import sys
from pathlib import Path
from typing import Any

from recipes import GitHub, GitLab, Repository, Service, load, write  # type: ignore
from stories import HOST

from lab import ROOT, Lab  # type: ignore

# Without what daemons write, and what the labs share.
SNAPSHOT = r"""find /etc /usr /srv /home /root /opt /var /run/nginx.pid \( -path /srv/lab-base -o -path /opt/lab -o -path /var/log/journal \
    -o -path /var/cache/apt/archives -o -path /var/lib/systemd -o -path /var/lib/postgresql -o -path /var/log/postgresql \) -prune -o -printf '%p %y %m %U:%G %s %C@ %l\n'
    cut -d' ' -f2 /proc/1/mounts | grep -v ^/run/user"""


class Team:
    """A repository with the example, and the runners of its jobs."""

    def __init__(self, work: Path, lab: Lab) -> None:
        self.lab = lab
        lab.reset(HOST)
        origin = work / "origin"
        shutil.copytree(ROOT / "examples/server", origin)
        (origin / "hosts.yml").unlink()
        write(origin / "inventory/production/hosts.yml", json.dumps({"all": {"hosts": {HOST: {"ansible_host": lab.address(HOST), "ansible_user": "deploy"}}}}))
        self.repository = Repository(origin)
        self.services = [GitHub(work, self.repository, lab), GitLab(work, self.repository, lab)]
        # Both have written the same archive, at different times.
        self.services[0].source = self.services[1].source
        self.last: Service = self.services[0]
        self.last.note_commit([])

    def propose(self, request: dict[str, Any]) -> None:
        self.repository.change("request", [[edit["file"], edit.get("replace", ""), edit.get("append") or edit["with"]] for edit in request["edits"]])

    def job(self, name: str, number: int = 0, command: str = "") -> dict[str, Any]:
        self.last = self.services[number % 2]
        self.last.job(name, "request" if name == "plan" else "", command)
        return self.last.report()

    def ended(self, report: dict[str, Any], status: int) -> bool:
        if report["run"]["exit_status"] != status:
            print(self.last.log)
        return bool(report["run"]["exit_status"] == status)


def show(word: str, title: str, report: dict[str, Any]) -> None:
    print(f"{word:8}{title}")
    notes = [f"{task['status']}: {task['task']}: {task['message']}" for task in report["tasks"] if task["status"] in ("failed", "unknown")]
    notes += [f"{each['result']}: {each['validator']} {each['reason'] or ''}" for each in report.get("validations", []) if each["result"] != "failed"]
    for note in notes:
        print(" " * 10 + " ".join(note.split()))
    sys.stdout.flush()


def broken(team: Team, requests: list[dict[str, Any]]) -> bool:
    before = set(team.lab.output(HOST, SNAPSHOT).splitlines())
    caught = named = 0
    for number, request in enumerate(requests):
        team.propose(request)
        report = team.job("plan", number)
        fails = report["run"]["exit_status"] == 3 and any(each["result"] == "failed" for each in report.get("validations", []))
        unread = [each["validator"] for each in report.get("validations", []) if each["result"] == "not_validated"]
        warns = report["run"]["exit_status"] == 2 and request.get("not_validated") in unread
        caught += fails
        named += warns
        show("caught" if fails else "named" if warns else "MISSED", request["title"], report)
    changed = before ^ set(team.lab.output(HOST, SNAPSHOT).splitlines())
    print(f"# {caught} of {len(requests)} broken ones fail the check; {len(changed)} of {len(before)} entries of the host differ", *sorted(changed), sep="\n")
    return caught + named == len(requests) and not changed


def good(team: Team, requests: list[dict[str, Any]]) -> bool:
    planned = applied = unknown = 0
    for number, request in enumerate(requests):
        team.propose(request)
        report = team.job("plan", number)
        unknown += any(task["status"] == "unknown" and task["task"] not in request.get("unknown_for_package", []) for task in report["tasks"])
        passes = team.ended(report, 2)
        if passes:
            planned += 1
            team.last.merge("request")
            passes = team.ended(team.job("deploy", number), 0)
        applied += passes
        show("applied" if passes else "FAILED", request["title"], report)
    print(f"# of {len(requests)} good ones, {planned} pass the check, {unknown} have unknown results, and {applied} are applied")
    # YAML 1.1 reads the key "on" as true.
    prune, undo = load("docs/ci/github.yml")[True]["workflow_dispatch"]["inputs"]["command"]["options"][2:]
    in_sync = team.ended(team.job("drift"), 0)
    pruned = team.ended(team.job("manual", 0, prune), 0) and "1.0/index" not in team.lab.output(HOST, "find /srv/shop")
    undone = team.ended(team.job("manual", 0, undo), 0) and "1.0/index" in team.lab.output(HOST, "find /srv/shop")
    print(f"# in sync: {in_sync}; the old release is pruned: {pruned}; that is undone: {undone}")
    return applied == len(requests) and not unknown and in_sync and pruned and undone


# The good ones are merged, so they come last.
KINDS = {"broken": broken, "good": good}


def try_requests(work: Path, lab: Lab, kinds: list[str]) -> bool:
    requests = load(Path(__file__).with_name("requests.yml"))
    team = Team(work, lab)
    if not (team.ended(team.job("drift"), 2) and team.ended(team.job("manual", 0, "apply site.yml"), 0)):
        return False
    passed = [KINDS[kind](team, requests[kind]) for kind in kinds]
    return all(passed)
