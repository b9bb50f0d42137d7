"""Law 6: generated playbooks give the same hosts, records and reports on a fleet."""

import collections
import json
import os
import re
import shutil
import subprocess
import time
from pathlib import Path

from effects import Effects
from flow import mappings
from oracles import INVALID, Plumb, Violations, difference, java
from project import HOSTS, PROJECT, WORK, Project, Task, Text, template
from sandbox import INVENTORY, Sandbox, empty, write

URL = "nats://127.0.0.1"
# Workers cannot see WORK.
SHARED = Path("/run/plumb-laws-fleet")
FILES = ["files/a.pub", "files/b.pub", ".hidden", "ignored/c", "../outside/d.pub"]
IN_PROJECT = [Text("lookup('file', 'a.pub')", "file('a.pub')"), Text("query('fileglob', '*.pub') | join(' ')", "fileglob('*.pub')?join(' ')"),
              Text("lookup('first_found', ['.none', 'b.pub'])", "first_found(['.none', 'b.pub'])"), Text("playbook_dir ~ inventory_file", "playbook_dir + inventory_dir"),
              Text("lookup('file', playbook_dir ~ '/files/b.pub')", "file(playbook_dir + '/files/b.pub')"), Text("'%H' | strftime(0)", "realpath('files')")]
ELSEWHERE = [Text("lookup('env', 'XDG_CACHE_HOME')", "env('XDG_CACHE_HOME')"), Text("lookup('pipe', 'pwd')", "pipe('pwd')"),
             Text("query('fileglob', '../outside/*') | length", "fileglob('../outside/*')?size"), Text("query('fileglob', 'ignored/*') | length", "fileglob('ignored/*')?size"),
             Text("lookup('first_found', ['.hidden', 'a.pub'])", "file('.hidden', 'none')")]


class Lookups(Effects):
    """Adds lookups. Hosts of different units do not wait for each other, so none shares a directory."""

    def __init__(self, seed: int) -> None:
        super().__init__(seed)
        self.subjects = [self.lookups, *(each for each in self.subjects if each != self.other_hosts)]
        self.expressions = IN_PROJECT + ELSEWHERE * self.happens(0.25)
        self.independent = self.happens(0.6)

    def lookups(self) -> list[Task]:
        return [self.store(self.pick(*self.expressions)), {"debug": {"msg": template("%s", self.pick(*self.expressions)), "verbosity": 1}}]

    def project(self) -> Project:
        project = super().project()
        # Otherwise few runs would be divided among the workers.
        for task in mappings(list(project.files.values())) if self.independent and self.control_files not in self.subjects and self.jobs not in self.subjects else []:
            for keyword in ("run_once", "delegate_to", "serial", "max_fail_percentage", "any_errors_fatal"):
                task.pop(keyword, None)
        return project


def start(name: str, ready: str, *command: str | Path) -> None:
    log = SHARED / f"{name}.log"
    variables = {"XDG_CONFIG_HOME": str(SHARED), "XDG_CACHE_HOME": str(SHARED / name), "TZ": "Pacific/Chatham"}
    process = subprocess.Popen(command, cwd=SHARED, env=os.environ | variables, stderr=log.open("w"))
    while ready not in log.read_text():
        if process.poll() is not None:
            raise OSError(log.read_text())
        time.sleep(0.1)


def records() -> list[str]:
    """Returns what the hosts have recorded, without the names of runs and batches, times and salts."""
    found = set()
    for host in HOSTS:
        for file in (WORK / host / "upper").glob("**/plumb/managed"):
            # A later line replaces the entry of a thing. A unit writes at its end what a local run keeps in memory.
            things = {}
            for words in filter(None, map(str.split, re.sub("-run-[0-9a-f]{6}", "", file.read_text()).splitlines()[1:])):
                if words[1] == "thing":
                    things[words[2]] = " ".join([host, *words[1:]])
                elif words[1] in ("run", "call"):
                    found.add(" ".join([host, words[1], *words[{"run": 5, "call": 4}[words[1]]:]]))
            found.update(things.values())
    return sorted(found)


class Fleet:
    """A broker and two workers, whose files, environment and time zone differ from the submitter's."""

    def __init__(self, checkout: Path, plumb: Plumb, sandbox: Sandbox, totals: collections.Counter[str]) -> None:
        self.plumb, self.sandbox, self.totals = plumb, sandbox, totals
        empty(SHARED)
        shutil.copy(sandbox.layer / "key", SHARED)
        (WORK / "config").symlink_to(SHARED)
        start("broker", "Server is ready", "nats-server", "-js", "-a", "127.0.0.1", "-sd", SHARED)
        for name in ("one", "two"):
            start(name, "working for zone", "unshare", "--mount", "sh", "-c", f'mount -t tmpfs tmpfs {WORK} && mount -t tmpfs tmpfs /var/lib/plumb && exec "$@"', "sh",
                  *java(checkout), "dev.plumb.cli.Main", "worker", "--fleet", URL, "--allow", "plumb/fleet.key.pub")

    def observe(self, project: Project, *options: str) -> dict[str, list[str]]:
        project.write(project.jinja)
        self.sandbox.reset(project.seed, ssh=True)
        for name in FILES:
            write(PROJECT / name, name)
        write(PROJECT / ".plumbignore", "ignored")
        inventory = shutil.copy(INVENTORY, PROJECT)
        seen = {}
        for verb in ("apply", "check"):
            units = self.units()
            status = self.plumb.call(verb, PROJECT / "site.yml", "-i", inventory, "--format=jsonl", "-v", "--diff", "--keep-undo=3", "--private-key", SHARED / "key", "--host-keys=off",
                                     *["--no-safe"] * (verb == "apply"), *["--ansible"] * project.jinja, *project.options, *options)
            if status == INVALID:
                return {"invalid project": [(WORK / "err").read_text()[-600:]]}
            if options and verb == "apply":
                self.totals[["relayed", "on one worker", "divided"][min(2, self.units() - units)]] += 1
            text = re.sub(r'"(time|modified|seconds|round_trips|run)":("[^"]*"|[0-9.]+)', r'"\1":0', (WORK / "out").read_text())
            # Only places differ: workers name them relative to the project.
            text = re.sub(rf"{PROJECT}/(?=[\w/.]+:\d)", "", text)
            events = [each for each in map(json.loads, text.splitlines()) if each["event"] in ("task_ended", "leftovers_found", "run_ended")]
            seen[verb] = [*map(str, sorted(events, key=lambda each: each.get("host", "~"))), str(status)]
        return {"hosts": [*map(str, sorted(self.sandbox.state().items()))], "records": records()} | seen

    def units(self) -> int:
        return sum(log.read_text().count(", attempt ") for log in SHARED.glob("*.log"))

    def compare(self, project: Project) -> Violations:
        local, remote = self.observe(project), self.observe(project, "--fleet", URL)
        self.totals["lines of records"] += len(local.get("records", []))
        for name, found in remote.items():
            if name == "invalid project":
                yield name, found[0]
            elif found != local.get(name):
                yield f"law 6: {name}", difference(local.get(name, []), found)
