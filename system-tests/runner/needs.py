"""Finds what this machine lacks to run a suite."""

import os
import re
import shutil
import subprocess
from collections.abc import Callable
from pathlib import Path

from suites import Suite


def _is_installed(program: str) -> bool:
    return shutil.which(program, path=os.environ.get("PATH", "") + ":/usr/sbin:/sbin") is not None


def _output(top: Path, *command: str) -> str:
    if not shutil.which(command[0]):
        return ""
    return subprocess.run(command, cwd=top, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False).stdout.strip()


# The needs that are not programs: how to check each in a checkout, and how to name it when it is missing.
NEEDS: dict[str, tuple[Callable[[Path], bool], str]] = {
    "root": (lambda _: os.geteuid() == 0, "root"),
    "lab": (lambda _: os.geteuid() == 0 and _is_installed("systemd-nspawn"), "root and systemd-nspawn for the lab"),
    "history": (lambda top: _output(top, "git", "rev-parse", "--is-shallow-repository") == "false", "a clone with the whole history"),
    "tun": (lambda _: Path("/dev/net/tun").exists(), "/dev/net/tun"),
    "ansible-python": (lambda top: _output(top, "python3", "-c", "import ansible.release; print('yes')") == "yes", "Ansible's python3 first in PATH"),
}


def missing(top: Path, suite: Suite, arguments: str) -> list[str]:
    """Returns the needs that are not met, and the variables in the arguments that are not set."""
    unmet = [need for need in suite.needs if not (NEEDS[need][0](top) if need in NEEDS else _is_installed(need))]
    unset = [name for name in re.findall(r"\$(\w+)", arguments) if not os.environ.get(name)]
    return [NEEDS[need][1] if need in NEEDS else need for need in unmet] + [f"the variable {name}" for name in unset]


def find_jdk(top: Path) -> str:
    """Returns the JDK that the launcher uses, or an empty string; the default Java may be older."""
    return _output(top, "bash", "-c", "source src/build/jdk.sh && find_jdk")
