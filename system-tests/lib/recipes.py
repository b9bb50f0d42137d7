"""Runs the jobs of docs/ci with the commands in their files. Files stand in for the APIs of GitHub and GitLab.

Each job gets a new, detached clone: on GitHub another user owns it, on GitLab every user can write it.
"""

import hashlib
import json
import re
import shlex
import shutil
import subprocess
from pathlib import Path
from typing import Any

import yaml  # type: ignore

from lab import LABS, PLUMB, ROOT, Lab

GH = """#!/bin/bash
case $1 in
  api) jq -r "$4" "$API/${2#repos/team/project/}" ;;
  run) mkdir -p "${6:-.}" && cp "$API/artifacts/$4"/* "${6:-.}" ;;
esac
"""


def output(*words: str | Path, cwd: Path = ROOT) -> str:
    return subprocess.run(words, cwd=cwd, check=True, text=True, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE).stdout


def load(name: str | Path) -> Any:
    return yaml.safe_load((ROOT / name).read_text())


def write(file: Path, text: str) -> None:
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text(text)


class Repository:
    """A project in git, with a branch for each pull request."""

    def __init__(self, directory: Path) -> None:
        self.directory = directory
        self.git("init", "-qb", "main")
        self.commit("Begin")

    def git(self, *words: str) -> str:
        return output("git", "-c", "user.name=test", "-c", "user.email=test@example.com", *words, cwd=self.directory).strip()

    def commit(self, title: str) -> None:
        self.git("add", "-A")
        self.git("commit", "-qm", title)

    def change(self, branch: str, edits: list[list[str]]) -> None:
        """Commits edits of the form [file, old, new] on top of main. Without an old string, an edit appends."""
        self.git("checkout", "-qB", branch, "main")
        for name, old, new in edits:
            file = self.directory / name
            text = file.read_text() if file.exists() else ""
            assert old in text, (name, old)
            write(file, text.replace(old, new, 1) if old else text + new)
        self.commit("Change " + branch)


class Service:
    """What both CI services have: runners, secrets, and pull requests with numbers."""

    def __init__(self, work: Path, repository: Repository, lab: Lab, vault_password: str = "") -> None:
        self.work, self.repository, self.lab, self.vault_password = work, repository, lab, vault_password
        self.clone, self.api, self.archive, self.log = work / "clone", work / "api", work / "plumb.tar.gz", ""
        (work / "home").mkdir(exist_ok=True)
        write(work / "archive/plumb", f'#!/bin/sh\nexec "{PLUMB}" "$@"\n')
        (work / "archive/plumb").chmod(0o755)
        output("tar", "czf", self.archive, "archive", cwd=work)
        self.source = {"PLUMB_REPOSITORY": "", "PLUMB_REVISION": "", "PLUMB_ARCHIVE": str(self.archive),
                       "PLUMB_SHA256": hashlib.sha256(self.archive.read_bytes()).hexdigest()}

    def check_out(self, branch: str, depth: int) -> None:
        shutil.rmtree(self.clone, ignore_errors=True)
        self.log = ""
        output("git", "clone", "-q", "--branch", branch, *([f"--depth={depth}"] if depth else []), f"file://{self.repository.directory}", self.clone)
        output("git", "checkout", "-q", "--detach", cwd=self.clone)

    def shell(self, script: str, variables: dict[str, str]) -> int:
        """Runs a script with its own home directory."""
        ended = subprocess.run(
            ["unshare", "--mount", "bash", "-eo", "pipefail", "-c", "mount --bind ../home /root\n" + script],
            env={"HOME": "/root", "PATH": f"{self.work}/bin:/usr/bin:/bin:/usr/sbin:/sbin", "PLUMB_LAB": self.lab.name, "PLUMB_LAB_DIR": str(LABS),
                 "PLUMB_LAB_CLOSED": "yes", "LC_ALL": "C.UTF-8", **variables},
            cwd=self.clone, check=False, text=True, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        self.log += ended.stdout
        return ended.returncode

    def job(self, name: str, request: str = "", command: str = "") -> int:
        """Runs a job for main, or for the branch of a pull request. Returns 0 if it passes."""
        raise NotImplementedError

    def merge(self, request: str) -> None:
        head = self.repository.git("rev-parse", request)
        self.repository.git("checkout", "-q", "main")
        self.repository.git("merge", "-q", "--squash", request)
        self.repository.commit(f"Merge {request}")
        self.note_commit([{"merged_at": "today", "head": {"sha": head}, "state": "merged", "iid": int(head[:6], 16)}])

    def push(self, edits: list[list[str]]) -> None:
        self.repository.change("main", edits)
        self.note_commit([])

    def note_commit(self, requests: list[dict[str, Any]]) -> None:
        commit = self.repository.git("rev-parse", "main")
        for name in (f"commits/{commit}/pulls", f"projects/7/repository/commits/{commit}/merge_requests"):
            write(self.api / name, json.dumps(requests))


class GitHub(Service):
    digest = ""

    def job(self, name: str, request: str = "", command: str = "") -> int:
        write(self.work / "bin/gh", GH)
        (self.work / "bin/gh").chmod(0o755)
        recipe = load("docs/ci/github.yml")
        values = {f"env.{key}": value for key, value in (recipe["env"] | self.source).items()}
        values |= {"github.token": "token", "inputs.command": command, "inputs.digest": self.digest}
        if name != "twins":
            values |= {"secrets.SSH_KEY": self.lab.key.read_text(), "secrets.PLUMB_PLAN_KEY": "a-long-random-text",
                       "secrets.VAULT_PASSWORD": self.vault_password, "vars.KNOWN_HOSTS": self.lab.known_hosts.read_text()}
        if request:
            values["github.event.pull_request.head.sha"] = self.repository.git("rev-parse", request)
            self.repository.git("checkout", "-qB", "merge", "main")
            self.repository.git("merge", "-q", "--no-ff", "--no-edit", request)
        status = 0
        for step in recipe["jobs"][name]["steps"]:
            # The only condition of a step is that an earlier one has failed.
            if (status != 0) == ("if" in step):
                status = self.step(step, values, "merge" if request else "main") or status
        return status

    def action(self, script: str, variables: dict[str, str]) -> int:
        """Runs the action's script as in a job's container."""
        return self.shell("chown -R 54321 .\n" + script, variables)

    def step(self, step: dict[str, Any], values: dict[str, str], branch: str) -> int:
        def filled(texts: dict[str, Any], known: dict[str, str]) -> dict[str, str]:
            return {key: re.sub(r"\$\{\{ (\S+) }}", lambda found: known.get(str(found[1]), ""), str(text)) for key, text in texts.items()}

        given, uses, outputs = filled(step.get("with", {}), values), step.get("uses", ""), self.work / "output"
        write(outputs, "")
        variables = {"API": str(self.api), "GITHUB_REPOSITORY": "team/project", "RUNNER_TEMP": str(self.work),
                     "GITHUB_OUTPUT": str(outputs), "GITHUB_STEP_SUMMARY": str(self.work / "summary")}
        if uses.startswith("actions/checkout"):
            self.check_out(branch, int(given.get("fetch-depth", 1)))
            write(self.work / "summary", "")
            return 0
        if uses.startswith("actions/upload-artifact"):
            write(self.api / "artifacts" / given["name"] / given["path"], (self.clone / given["path"]).read_text())
            return 0
        if uses:
            action = load("action.yml")
            inputs = {f"inputs.{key}": given.get(key, option.get("default")) for key, option in action["inputs"].items()}
            last = action["runs"]["steps"][-1]
            status = self.action(last["run"], variables | filled(last["env"], inputs))
            output("chown", "-R", "0", self.clone)
            return status
        status = self.shell(step["run"], variables | filled(step.get("env", {}), values))
        if "id" in step:
            self.digest = values[f"steps.{step['id']}.outputs.digest"] = outputs.read_text().strip().removeprefix("digest=")
        return status


class GitLab(Service):
    def job(self, name: str, request: str = "", command: str = "") -> int:
        recipe = load("docs/ci/gitlab.yml")
        job = recipe[name]
        self.check_out(request or "main", 0)
        variables = recipe["variables"] | self.source | {"CI_DEFAULT_BRANCH": "main", "CI_API_V4_URL": f"file://{self.api}", "CI_PROJECT_ID": "7"}
        if variables["PLUMB_ARCHIVE"]:
            variables["PLUMB_ARCHIVE"] = f"file://{self.archive}"
        if request:
            variables["CI_MERGE_REQUEST_DIFF_BASE_SHA"] = self.repository.git("merge-base", "main", request)
        if name != "twins":
            variables |= {"SSH_KEY": str(shutil.copy(self.lab.key, self.work)), "KNOWN_HOSTS": str(self.lab.known_hosts),
                          "READ_TOKEN": "token", "PLUMB_PLAN_KEY": "a-long-random-text"}
            if self.vault_password:
                write(self.work / "vault", self.vault_password)
                variables["VAULT_PASSWORD"] = str(self.work / "vault")
        for earlier in job.get("needs", []):
            shutil.copytree(self.api / "jobs" / earlier, self.clone, dirs_exist_ok=True)
        script = "\n".join(["umask 0000; chmod -R a+w .", *recipe["default"]["before_script"], *job["script"]])
        # As older runners do. With it, a failing command ends the script with status 1.
        status = self.shell(": | eval " + shlex.quote(script), variables)
        number = int(self.repository.git("rev-parse", request)[:6], 16) if request else 0
        store = self.api / (f"projects/7/jobs/artifacts/refs/merge-requests/{number}/head/raw" if request else f"jobs/{name}")
        for path in job.get("artifacts", {}).get("paths", []):
            if (self.clone / path).exists():
                write(store / path, (self.clone / path).read_text())
        return 0 if (name, status) == ("plan", 2) else status
