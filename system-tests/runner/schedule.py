"""The order in which jobs start, and the time that they take together."""

from collections import Counter
from collections.abc import Iterable, Sequence

from suites import Job

# More would only slow each other down on two cores. The minutes in suites.toml are measured with so many.
JOBS_AT_ONCE = 3


def next_job(waiting: Sequence[Job], running: Iterable[Job]) -> Job | None:
    """The jobs of one lab keep their order. The longest such chain goes first, so that no long job is left for the end."""
    chains: Counter[str] = Counter()
    for job in waiting:
        chains[job.lab or job.name] += job.minutes
    taken = {job.lab for job in running} - {""}
    ready = [job for job in waiting if job.lab not in taken]
    return max(ready, key=lambda job: chains[job.lab or job.name]) if ready else None


def minutes_of(jobs: Sequence[Job]) -> int:
    """Returns the length of a run in which each job takes its measured time."""
    waiting, now = list(jobs), 0
    running: list[tuple[int, Job]] = []
    while waiting or running:
        if len(running) < JOBS_AT_ONCE and (job := next_job(waiting, (job for _, job in running))):
            waiting.remove(job)
            running.append((now + job.minutes, job))
        else:
            running.sort(key=lambda each: each[0])
            now = running.pop(0)[0]
    return now
