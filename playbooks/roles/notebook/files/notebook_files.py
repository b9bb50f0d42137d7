#!/usr/bin/python3 -BuXutf8
"""Keeps the notebook's files on all hosts, with a history.

    status              print this host's role and the age of its copy, as JSON
    set-aside NAME...   end the notebook, and move entries of its home directory to set-aside
    discard NAME...     delete entries of set-aside or old-versions, on all hosts

For the playbooks:

    check HOST...       print what is wrong with this copy, as JSON; the hosts are those known to be up
    settle HOST...      wait until this copy has all that is saved by now
    ping                wait until the daemon answers
    pack FILE           write the live files to a tar archive, and print what it lacks
    serve               run the daemon
"""
import argparse
import json
import socket
import sys
import time
from collections.abc import Callable
from pathlib import Path

import history
import trees
from peers import Message, Settings, exchange
from service import Service


def ask(settings: Settings, verb: str, seconds: int | None = 20, **more: list[str]) -> Message:
    with socket.socket(socket.AF_UNIX) as connection:
        try:
            connection.settimeout(20)
            connection.connect(str(settings.state / "socket"))
            return exchange(connection, {"verb": verb, **more}, seconds)
        except (ConnectionError, FileNotFoundError, TimeoutError) as problem:
            raise OSError(f"notebook-sync does not answer: {trees.reason(problem)}") from problem


def writer_of(report: Message) -> str | None:
    return None if report["head"]["final"] else history.host_of(report["head"]["name"])


def set_aside(report: Message) -> list[str]:
    return [name for name in report["extras"] if name.startswith(history.SET_ASIDE)]


def status(settings: Settings) -> Message:
    report = ask(settings, "report")
    name = report["head"]["name"]
    return {"role": "writer" if report["writing"] else "standby", "writer": writer_of(report), "copied": report["copied"] and int(report["copied"]),
            "snapshot": history.time_of(name) if name else None, "set_aside": set_aside(report), "problem": problem_of(settings, report, [])}


def some(names: list[str]) -> str:
    return ", ".join(map(repr, sorted(names)[:5])) + (f" and {len(names) - 5} more" if len(names) > 5 else "")


def problem_of(settings: Settings, report: Message, hosts: list[str]) -> str | None:
    if report["problem"]:
        return report["problem"]
    head, others = report["head"], set(hosts) - {settings.host}
    unreached = others - set(report["reaches"])
    # A standby's trouble is reported on that host alone.
    if report["started"] and unreached and (unreached == others or writer_of(report) in unreached):
        return f"not connected to {', '.join(sorted(unreached))} on port {settings.port}"
    if history.host_of(head["name"]) == settings.host and (full := [path for path, reason in head["lacks"].items() if reason == trees.NO_SPACE]):
        return f"the disk is too full to copy {some(full)}"
    return None


def require_sound(settings: Settings, report: Message, hosts: list[str]) -> Message:
    if problem := problem_of(settings, report, hosts):
        raise OSError(problem)
    return report


def warnings(settings: Settings, report: Message, hosts: list[str]) -> list[str]:
    found = []
    for name in set_aside(report):
        host = history.host_of(name.partition("/")[2])
        if host == settings.host or (host not in hosts and report["writing"]):
            files = [path for path, entry in trees.scan(Path(settings.directory, "history", name), {}).items() if not entry.is_directory]
            found.append(f"Files of {host} were set aside, in the notebook's directory earlier-versions/{name}: {some(files)}. "
                         f"To delete them, run on a host: notebook-files discard {name}")
    if report["writing"] and report["head"]["lacks"]:
        found.append(f"These files are not copied, because the notebook's user cannot read them: {some(list(report['head']['lacks']))}")
    if report["copied"] and (age := int(time.time() - report["copied"])) > 90:
        found.append(f"This copy of the notebook's files is {age} seconds old.")
    return found


def retry(attempt: Callable[[], Message], seconds: int) -> Message:
    deadline = time.monotonic() + seconds
    while True:
        try:
            return attempt()
        except OSError:
            if time.monotonic() > deadline:
                raise
        time.sleep(1)


def check(settings: Settings, hosts: list[str], seconds: int) -> Message:
    try:
        report = retry(lambda: require_sound(settings, ask(settings, "report"), hosts), seconds)
    except OSError as problem:
        return {"copy": str(problem), "warnings": []}
    return {"copy": "current", "warnings": warnings(settings, report, hosts)}


def settle(settings: Settings, hosts: list[str], seconds: int) -> None:
    started = time.time()

    def attempt() -> Message:
        # A transfer can take any time. It has a limit of its own for time without progress.
        report = require_sound(settings, ask(settings, "round", None), hosts)
        if writer_of(report) in report["reaches"] and (report["copied"] or 0) < started:
            raise OSError(f"{writer_of(report)} has made no new snapshot")
        if writer_of(report) and report["archives"]:
            raise OSError(f"{settings.directory}/incoming/{report['archives'][0]} is not added yet")
        return report

    retry(lambda: ask(settings, "report"), seconds)
    ask(settings, "round", None)
    retry(attempt, seconds)


def pack(settings: Settings, file: str) -> None:
    ask(settings, "report")
    notes = ask(settings, "export", None)["notes"]
    try:
        trees.run("tar", "-cf", file, "--format=posix", "-C", settings.state / "export", ".")
    finally:
        trees.remove(settings.state / "export")
    for note in notes:
        print(note)


def discard(settings: Settings, names: list[str]) -> None:
    known = ask(settings, "report")["extras"]
    if not names or set(names) - set(known):
        sys.exit(f"Name the entries to delete. There are: {' '.join(known) or 'none'}")
    ask(settings, "discard", None, names=names)


def main() -> None:
    commands: dict[str, Callable[[], object]] = {
        "status": lambda: print(json.dumps(status(settings))),
        "set-aside": lambda: ask(settings, "set-aside", None, names=given.words),
        "discard": lambda: discard(settings, given.words),
        "check": lambda: print(json.dumps(check(settings, given.words, given.seconds))),
        "settle": lambda: settle(settings, given.words, given.seconds),
        "ping": lambda: retry(lambda: ask(settings, "report-by-network"), given.seconds),
        "pack": lambda: pack(settings, given.words[0] if given.words else parser.error("pack needs a file")),
        "serve": lambda: Service(settings).run()}
    parser = argparse.ArgumentParser("notebook-files", description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--config", type=Path, default="/etc/plumb-notebooks/config.json")
    parser.add_argument("--seconds", type=int, default=15, help="how long to wait")
    parser.add_argument("command", choices=commands)
    parser.add_argument("words", nargs="*")
    given = parser.parse_args()
    try:
        settings = Settings(**json.loads(given.config.read_text()))
        commands[given.command]()
    except OSError as problem:
        sys.exit(f"notebook-files: {problem}. For details, run: journalctl -u notebook-sync -n 20")


if __name__ == "__main__":
    main()
