"""SSH servers on this machine that stand for many hosts, and tasks for them."""

import contextlib
import os
import pathlib
import shutil
import socket
import subprocess
import sys
import time
from collections.abc import Sequence

SERVERS = 10  # sshd drops logins when ten are under way
FIRST_PORT = 22500
STATE = ".local/state/plumb"
# Root's record is not below its home, and that of this machine must not get the benchmark's tasks.
WITH_OWN_STATE = ["unshare", "--mount", "sh", "-c", 'mkdir -p /var/lib/plumb && mount --bind "$0" /var/lib/plumb && exec "$@"']
TASKS = """- hosts: all
  gather_facts: false
  tasks:
    - file: {path: "${base}/${inventory_hostname}", state: directory, mode: "0755"}
    - copy: {dest: "${base}/${inventory_hostname}/name", content: "${inventory_hostname}\\n"}
    - lineinfile: {path: "${base}/${inventory_hostname}/lines", line: "one", create: true}
    - lineinfile: {path: "${base}/${inventory_hostname}/lines", line: "two"}
    - file: {path: "${base}/${inventory_hostname}/sub", state: directory}
    - copy: {dest: "${base}/${inventory_hostname}/sub/a", content: "a\\n"}
    - copy: {dest: "${base}/${inventory_hostname}/sub/b", content: "b\\n"}
    - file: {path: "${base}/${inventory_hostname}/link", src: name, state: link}
    - command: "true"
      changed_when: false
    - stat: {path: "${base}/${inventory_hostname}/name"}
"""


def with_own_record(home: pathlib.Path) -> list[str]:
    """Returns the wrapper for a server that keeps the record of applies below this home directory."""
    (home / STATE).mkdir(parents=True)
    return [*WITH_OWN_STATE, str(home / STATE)] if os.getuid() == 0 else []


def servers(folder: pathlib.Path, stack: contextlib.ExitStack, settings: Sequence[str] = (), wrapper: Sequence[str] = ()) -> None:
    """Starts SSH servers of this user, which need no privileges. The settings are lines of sshd_config. The wrapper executes each server."""
    for name in ("host", "user"):
        subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", folder / name], check=True)
    shutil.copy(folder / "user.pub", folder / "authorized_keys")
    sshd = shutil.which("sshd", path="/usr/sbin:/usr/local/sbin:" + os.environ["PATH"]) or sys.exit("sshd is not installed")
    if os.getuid() == 0:
        pathlib.Path("/run/sshd").mkdir(exist_ok=True)
    for port in range(FIRST_PORT, FIRST_PORT + SERVERS):
        server = subprocess.Popen(
            [*wrapper, sshd, "-D", "-q", "-f", "/dev/null", "-h", folder / "host", "-p", str(port), "-o", "ListenAddress=0.0.0.0",
             "-o", f"AuthorizedKeysFile={folder}/authorized_keys", "-o", "StrictModes=no", "-o", "UsePAM=no", "-o", "PidFile=none",
             "-o", f"SetEnv=HOME={folder}",  # without the start-up files of this user's shell, which may take longer than the tasks
             *(word for setting in settings for word in ("-o", setting))])
        stack.callback(server.wait)
        stack.callback(server.terminate)
    for port in range(FIRST_PORT, FIRST_PORT + SERVERS):
        while socket.socket().connect_ex(("127.0.0.1", port)):
            time.sleep(0.05)
