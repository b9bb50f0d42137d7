"""A copy of a project that manages one lab host, with plumb or with Ansible."""

import json
import os
import re
import shlex
import shutil
import subprocess
import tempfile
import time
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import yaml  # type: ignore
from checkout import Project
from observe import PATIENCE, Host
from team import git  # type: ignore


@dataclass(frozen=True)
class Run:
    """An ended command. `unsettled` has the tasks that changed the host, would change it, or failed."""

    label: str
    status: int
    output: str
    unsettled: set[str]
    report: dict[str, Any]
    jsonl: str = ""

    def __str__(self) -> str:
        error = re.search(r"(?m)^(Error:|\[ERROR\]|fatal:).*", self.output)
        return f"{self.label} ends with {self.status}" + (f": {error[0][:200]}" if error else "")


class Workplace:
    def __init__(self, project: Project, source: Path, name: str, host: Host, program: Path, runtime: Path) -> None:
        self.project, self.host, self.program, self.runtime = project, host, program, runtime
        self.top = source.with_name(name)
        self.runs: list[Run] = []
        shutil.copytree(source, self.top, symlinks=True)
        self.is_ansible = (self.top / "ansible.cfg").exists()
        self.settings: dict[str, Any] = {"project": project.slug, "inventory": self.inventory_of(host)} | ({"ansible": True} if self.is_ansible else {}) | project.settings
        (self.top / "plumb.yml").write_text(yaml.safe_dump(self.settings))
        git(self.top, r"git init -q --template= -b main; printf '\n.plumb\n' >>.gitignore")
        self.commit()

    def inventory_of(self, host: Host, **variables: Any) -> str:
        """Writes an inventory with that host and the project's others, beside the project's variables."""
        file = Path(self.project.inventory, f"lab-{host.name}.yml")
        hosts = {name: self.project.variables | host.lab.variables(name) | {"ansible_user": host.user} | variables for name in (host.name, *self.project.others)}
        groups: dict[str, Any] = {group: {"hosts": {host.name: {}}} for group in self.project.groups}
        for name, group in self.project.others.items():
            groups.setdefault(group, {"hosts": {}})["hosts"][name] = {}
        (self.top / file).write_text(yaml.safe_dump({"all": {"hosts": hosts, "children": groups}}))
        return str(file)

    def protect(self) -> None:
        """Adds the settings that `plumb init` writes, and the files that they name."""
        with tempfile.TemporaryDirectory() as new:
            subprocess.run([self.program, "init", new], capture_output=True, check=True)
            settings = yaml.safe_load(Path(new, "plumb.yml").read_text()) | self.settings
            for name in map(str, settings.values()):
                if Path(new, name).is_file() and not (self.top / name).exists():
                    (self.top / name).parent.mkdir(parents=True, exist_ok=True)
                    shutil.copy(Path(new, name), self.top / name)
        # "auto" means this at a terminal, and nothing elsewhere.
        if settings.get("warm") == "auto":
            settings["warm"] = "10m"
        (self.top / "plumb.yml").write_text(yaml.safe_dump(settings))
        self.commit()

    def commit(self) -> None:
        git(self.top, "git add -Af -- . ':!.plumb'; git commit -q --allow-empty -m edit")

    def revert(self) -> None:
        git(self.top, "git revert --no-edit HEAD")

    def clone(self) -> Path:
        """Returns a colleague's clone, which has no history of runs."""
        git(self.top, "git clone -q --template= . ../colleague")
        return self.top.with_name("colleague")

    def apply(self, label: str, *options: str) -> Run:
        return self.plumb(label, "apply", self.project.playbook, *options)

    def check(self, label: str, *options: str) -> Run:
        return self.plumb(label, "check", self.project.playbook, *options)

    def apply_plan(self, label: str) -> tuple[Run, Run]:
        """Returns the plan as `plan show` reports it, and its apply. A command that fails stands for both."""
        file = str(self.top.with_name(f"{label}.plan"))
        plan = self.plumb(f"{label}-plan", "plan", self.project.playbook, "-o", file)
        shown = self.plumb(f"{label}-show", "plan", "show", file) if plan.status in (0, 2) else plan
        if shown.status not in (0, 2):
            return shown, shown
        # Release 0.5 prints no command.
        advice = re.search(r"(?m)^To apply it:\n +plumb (.*)", plan.output)
        return shown, self.plumb(f"{label}-apply", *(shlex.split(advice[1]) if advice else ["apply", "--plan", file, "--allow-unknown"]))

    def plumb(self, label: str, *words: str, within: Path | None = None) -> Run:
        label = f"{self.top.name}-{label}"
        file, events = self.top.with_name(f"{label}.json"), self.top.with_name(f"{label}.jsonl")
        self.host.forget_logins()
        status, output = self._run(label, [str(self.program), *words, f"--report=json={file}", f"--report=jsonl={events}"], within or self.top)
        report = json.loads(file.read_text() or "{}") if file.exists() else {}
        unsettled = {task["task"] for task in report.get("tasks", []) if task["status"] in ("changed", "failed", "refused")}
        self.runs.append(Run(label, status, output, unsettled, report, events.read_text() if events.exists() else ""))
        return self.runs[-1]

    def adopt(self, label: str, *things: str) -> Run:
        """That command writes no reports."""
        label = f"{self.top.name}-{label}"
        status, output = self._run(label, [str(self.program), "adopt", self.project.playbook, "--limit", self.host.name, *things], self.top)
        return Run(label, status, output, set(), {})

    def ansible(self, label: str, host: Host, *options: str) -> Run:
        label = f"{self.top.name}-{label}"
        host.forget_logins()
        status, output = self._run(label, ["ansible-playbook", self.project.playbook, "-i", self.inventory_of(host), *options], self.top,
                                   ANSIBLE_STDOUT_CALLBACK="default", ANSIBLE_NOCOLOR="1", ANSIBLE_PIPELINING="1", ANSIBLE_DEPRECATION_WARNINGS="0",
                                   ANSIBLE_ALLOW_BROKEN_CONDITIONALS="1", ANSIBLE_SSH_CONTROL_PATH=f"{self.runtime}/%%h-%%r",
                                   ANSIBLE_SSH_ARGS=f"-o UserKnownHostsFile={host.lab.known_hosts} -o ControlMaster=auto -o ControlPersist=30s")
        parts = re.split(r"(?m)^(?:TASK|RUNNING HANDLER) \[(?:\S+ : )?(.*)\] \*+$", output)
        return Run(label, status, output, {name for name, text in zip(parts[1::2], parts[2::2]) if re.search(r"(?m)^(changed|fatal|failed):", text)}, {})

    def stop_warm(self) -> None:
        """Stops only the suite's processes, which have their own runtime directory."""
        self._run("warm-stop", [str(self.program), "warm", "stop"], self.runtime)

    def _run(self, label: str, command: list[str], within: Path, **settings: str) -> tuple[int, str]:
        # A project's cache of facts would outlive its hosts, and it must not forward the user's agent.
        environment = os.environ | settings | {"XDG_RUNTIME_DIR": str(self.runtime), "ANSIBLE_CACHE_PLUGIN": "memory"}
        environment.pop("SSH_AUTH_SOCK", None)
        log, start = self.top.with_name(f"{label}.log"), time.monotonic()
        with log.open("a") as output:
            status = subprocess.run(command, cwd=within, env=environment, stdin=subprocess.DEVNULL, stdout=output, stderr=output, timeout=3 * PATIENCE, check=False).returncode
            print(f"\n# {' '.join(command[1:])}: status {status} after {time.monotonic() - start:.0f} s", file=output)
        return status, log.read_text(errors="replace")
