"""Installs what jobs need, builds plumb, and gives each job its environment."""

import os
import shutil
import subprocess
from collections.abc import Sequence
from pathlib import Path

from suites import BadInput, Job

CACHE = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "plumb-system-tests"
# What cannot be installed, and a command that succeeds if the machine has it.
CONDITIONS = {
    "root": ("root", '[ "$(id -u)" = 0 ]'),
    "lab": ("a machine that runs the lab: see lab/requirements", "lab/requirements"),
    "history": ("a clone with the whole history", "git rev-parse --is-shallow-repository | grep -x false"),
    "tun": ("/dev/net/tun", "[ -e /dev/net/tun ]"),
    "micromamba": ("micromamba", "command -v micromamba"),
}
CONDA = {"ansible": ["ansible=13.4", "ansible-core=2.20", "jmespath", "netaddr", "passlib"], "openssh": ["openssh>=10"]}
# Programs whose Debian package has another name.
DEBIAN = {"dnsmasq": "dnsmasq-base", "mkfs.ext4": "e2fsprogs", "objcopy": "binutils", "mvn": "maven"}


class Tools:
    def __init__(self, top: Path, jobs: Sequence[Job], environment: dict[str, str]) -> None:
        self.top, self.common = top, environment | {"PATH": environment["PATH"] + ":/usr/sbin:/sbin"}
        needs = sorted({need for job in jobs for need in job.needs})
        java, path = self._require("source src/build/tools.sh all >&2; printenv JAVA_HOME PATH").splitlines()
        # Python's caches would make the sources newer than the packages.
        self.common |= {"JAVA_HOME": java, "PATH": path, "PLUMB_LAB_CLOSED": "yes", "PYTHONDONTWRITEBYTECODE": "1", "PYTHONUNBUFFERED": "1"}
        self.lacking = {need: reason for need in needs if (reason := self._provide("objcopy" if need == "packages" else need))}
        if "packages" in needs and "packages" not in self.lacking:
            self._require("system-tests/lib/build-packages >&2")
        self._require("src/build/tests/build >&2" if "mvn" in needs else "./plumb --version >&2")

    def missing(self, job: Job) -> str:
        return ", ".join(self.lacking[need] for need in job.needs if need in self.lacking)

    def environment(self, job: Job) -> dict[str, str]:
        oracles = [f"{CACHE}/{need}/bin" for need in ("newer-ansible", "ansible") if need in job.needs]
        return {"PLUMB_OPENSSH": str(CACHE / "openssh")} | self.common | {"PATH": ":".join([*oracles, self.common["PATH"]])} | job.settings

    def _provide(self, need: str) -> str:
        """Returns what is still missing."""
        if need in CONDITIONS:
            reason, test = CONDITIONS[need]
            return reason if self._run(test).returncode else ""
        if need == "newer-ansible":
            failed = self._provide("ansible") or self._run('system-tests/lib/newer-ansible "$0/newer-ansible" "$0/ansible" >&2', str(CACHE)).returncode
            return "the ansible-core of Debian unstable" if failed else ""
        if need in CONDA:
            script = '[ "$(cat "$0/installed" 2>&1)" = "$*" ] || { micromamba create -q -y -p "$0" -c conda-forge "$@" >&2 && echo "$*" >"$0/installed"; }'
            return f"conda-forge's {need}, which micromamba installs" if self._run(script, str(CACHE / need), *CONDA[need]).returncode else ""
        if not shutil.which(need, path=self.common["PATH"]):
            self._run('src/build/set-up "$0"', DEBIAN.get(need, need))
        return "" if shutil.which(need, path=self.common["PATH"]) else f"the program {need}"

    def _require(self, script: str) -> str:
        ended = self._run(script)
        if ended.returncode:
            raise BadInput(f"No test has run, because this command failed: {script.partition(' >&2')[0]}")
        return ended.stdout

    def _run(self, script: str, *arguments: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run(["bash", "-ec", script, *arguments], cwd=self.top, env=self.common, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, text=True, check=False)
