"""The oracles. Each compares two observations, and yields a kind and a detail for each fault."""

import re
from collections.abc import Iterator

import diffs  # type: ignore
from equal_hosts import EXPECTED  # type: ignore
from observe import Snapshot, anonymous
from workplace import Run

Faults = Iterator[tuple[str, str]]
KINDS = ("harm", "fails", "differs", "restart", "sync", "missed", "taken", "outage", "unplanned", "lines", "break")
ACCEPTED, TASK_FAILED = (0, 2), 3

# Lines of a state that differ between any two hosts.
NOISE = [
    rf"(file|content) ({'|'.join(EXPECTED.values())}): ",
    r"content etc/machine-id: ",
    # Names with the ID of a process, and what exists only while one runs.
    r"file var/(lib/samba/private/msg\.sock|spool/postfix/pid)/",
    r"state (\S+: inactive|systemd-(hostnamed|timedated))",
]


def is_noise(line: str, varies: list[str]) -> bool:
    return any(re.match(pattern, line) for pattern in NOISE + varies)


def differences(expected: set[str], found: set[str], varies: list[str]) -> Faults:
    for line in sorted(expected ^ found):
        if not is_noise(line, varies):
            yield "differs", f"{line} ({'unexpected' if line in found else 'missing'})"


def worse_health(kind: str, expected: Snapshot, found: Snapshot) -> Faults:
    if found.login_error and not expected.login_error:
        yield kind, f"no login with a way to root: {found.login_error}"
    for service in sorted(expected.services - found.services):
        yield kind, f"not {service}"


def harm(before: Snapshot, after: Snapshot, twin: Snapshot) -> Faults:
    """Law 9. A file that the twin has lost too was removed by the project."""
    yield from worse_health("harm", twin, after)
    copies = set(after.digests.values())
    for path, digest in sorted(before.digests.items()):
        if path in twin.digests and path not in after.digests and digest not in copies and not path.startswith("/var/lib/plumb/"):
            yield "harm", f"{path} is gone without a copy"


def failure(run: Run, twin: Snapshot) -> Faults:
    """Judges a protected run where the plain one has succeeded. It may fail for services that have failed on the twin too."""
    outages = {each["service"] for each in run.report.get("run", {}).get("outages", []) if each["failed"]}
    if run.status not in ACCEPTED and not (run.status == TASK_FAILED and outages and outages <= twin.failed):
        yield "fails", str(run)


def other_restarts(expected: set[str], found: set[str], who: str) -> Faults:
    if expected != found:
        yield "restart", f"{who} restarts {sorted(found)} instead of {sorted(expected)}"


def other_lines(ansible: Run, plumb: Run, varies: list[str], applied: Run | None = None) -> Faults:
    """Compares the diffs of two checks of equal hosts. A file that varies needs lines, but not the same."""
    theirs = diffs.of_ansible(anonymous(ansible.output))
    if applied:
        # Ansible's check does not know the files that packages will bring, so only what its apply bears out counts.
        made = diffs.of_ansible(anonymous(applied.output))
        theirs = [diff for diff in theirs if any(diff.task == other.task and diffs.have_same_lines(diff, other) for other in made)]
    for each in diffs.compare(theirs, diffs.of_plumb(anonymous(plumb.jsonl))):
        if not (each.plumb and each.plumb.path and is_noise(f"content {each.plumb.path[1:]}: ", varies)):
            yield "lines", str(each)


def breaks(refused: list[Run], released: list[Run]) -> Faults:
    accepted = {run.label for run in released if run.status in ACCEPTED}
    for run in refused:
        if run.label in accepted:
            yield "break", f"{run}; the last release accepts it"
