"""The command line of system-tests/run."""

import argparse
import os
import shlex
import signal
import sys
from dataclasses import replace
from pathlib import Path

from processes import Process, layers_of, take_down
from schedule import JOBS_AT_ONCE, minutes_of
from suites import GROUPS, BadInput, Job, Suites
from tools import Tools
from whole_run import VARIATIONS, WholeRun, lab_name

USAGE = """\
usage: system-tests/run                              lists the suites and their jobs
       system-tests/run GROUP [OPTION...] [NAME...]  runs the group's jobs that have not passed yet, or only those of these names
       system-tests/run NAME                         runs a suite, a job, or the jobs of a script, one after another
       system-tests/run SCRIPT ARGUMENT...           runs a script; most take the names of their parts

The groups are all and before-release. Their options follow their name:
  --keep-passed  do not repeat the jobs that passed before an edit
  --labs N       run so many jobs at once, from 1 to 16 (default: 3)
  --record       write the time of each job that has passed to suites.toml

Missing tools are installed, and plumb is built. Except with a group, the variable PLUMB_LAB names a lab that stays up.
Exit status: 0 everything ran and passed, 1 it did not, 5 bad input or a failed build, 130 interrupted.
"""
FAILED, BAD_INPUT, INTERRUPTED = 1, 5, 130


def main(top: Path, arguments: list[str]) -> int:
    # A job has its own session, so the runner must pass these on. nohup still works.
    for number in signal.SIGINT, signal.SIGTERM, signal.SIGHUP:
        if number != signal.SIGHUP or signal.getsignal(number) != signal.SIG_IGN:
            signal.signal(number, signal.default_int_handler)
    try:
        return 0 if _dispatch(top, Suites(top), arguments) else FAILED
    except BadInput as error:
        print(error, file=sys.stderr)
        return BAD_INPUT
    except KeyboardInterrupt:
        return INTERRUPTED


def _dispatch(top: Path, suites: Suites, arguments: list[str]) -> bool:
    match arguments:
        case []:
            for suite, about in suites.about.items():
                print(f"{suite}: {about}")
                for job in suites.named(suite):
                    print(f"  {job.name:28}{job.group:15}{job.minutes:3} min  {shlex.join([*map('='.join, job.settings.items()), job.script_name, *job.arguments])}")
            print("", *(f"{group} takes {minutes_of(suites.of_group(group))} minutes on two cores." for group in GROUPS), sep="\n")
        case ["-h" | "--help", *_] | ["all" | "before-release", "-h" | "--help"]:
            print(USAGE, end="")
        case [group, *words] if group in GROUPS:
            return WholeRun(top, suites, group, _options(words)).run()
        case [name]:
            return _in_foreground(top, suites.named(name))
        case [name, *words]:
            return _in_foreground(top, [replace(suites.of_script(name)[0], name=name, settings={}, arguments=words)])
    return True


def _options(words: list[str]) -> argparse.Namespace:
    parser = argparse.ArgumentParser("system-tests/run GROUP", add_help=False)
    parser.add_argument("names", nargs="*")
    parser.add_argument("--record", action="store_true")
    parser.add_argument("--keep-passed", action="store_true")
    parser.add_argument("--labs", type=int, choices=range(1, 17), default=JOBS_AT_ONCE, metavar="N")
    try:
        return parser.parse_intermixed_args(words)
    except SystemExit as error:
        raise BadInput("For the options: system-tests/run --help") from error


def _in_foreground(top: Path, jobs: list[Job]) -> bool:
    tools, chosen = Tools(top, jobs, dict(os.environ)), os.environ.get("PLUMB_LAB")
    lab, lines = chosen or lab_name(top, str(os.getpid())), []
    notes = [f"The environment has {name}={os.environ[name]}." for name in sorted(VARIATIONS & os.environ.keys())]
    if os.path.exists(layers_of(lab)):
        notes.append(f"The lab's layers are from an earlier run, and lack your later edits. To drop them: lab/lab --name {lab} down --forget")
    for job in jobs:
        if missing := tools.missing(job):
            lines.append(f"NOT RUN {job.name}: it needs {missing}")
            continue
        print(f"== {job.name}", flush=True)
        process, is_last = Process(job, tools, lab), True
        try:
            lines.append(f"{'FAILED' if process.child.wait() else 'passed':7} {job.name} after {process.seconds} s")
            is_last = job is jobs[-1]
        finally:
            process.stop()
            if not (is_last and chosen):
                take_down(top, job, lab, forget=is_last or not job.lab)
    print("", *notes, *lines, sep="\n")
    return all(line.startswith("passed") for line in lines)
