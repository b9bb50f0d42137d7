"""A host of the lab that is replaced before each use."""

import contextlib
import json
import os
import subprocess
from pathlib import Path

LAB = Path(__file__).resolve().parents[2] / "lab/lab"

# Some tests name public addresses. Only the lab and Debian's packages stay reachable.
ISOLATE = r"""
set -e
gateway=$(ip route show default | cut -d' ' -f3)
for name in $({ cat /etc/apt/sources.list; apt-config dump | grep -i proxy; } | sed -n 's,.*://\([^/:]*\).*,\1,p' | sort -u); do
  address=$(getent ahostsv4 "$name" | awk '{print $1; exit}')
  ip route replace "$address" via "$gateway"
  echo "$address $name" >>/etc/hosts
done
ip route del default
echo 'Acquire::Retries "0";' >/etc/apt/apt.conf.d/no-retries
# The tests expect package lists.
apt-get -qq update >&2
touch /run/started
readlink /proc/1/ns/net
"""

CHANGES = r"""
changed() {
  find / -xdev \( -path /var/log -o -path /var/cache -o -path /var/lib/plumb -o -path /var/lib/systemd -o -name '.ansible*' -o -name __pycache__ \) -prune \
    -o -cnewer /run/started "$@"
}
changed ! -type d -printf '%p %y %m %U:%G %l\n'
changed -type d -empty -printf '%p %y %m %U:%G\n'
changed -type f -exec sha256sum {} + | sed -E 's/^\\?(\S+)  (.*)/\2 \1/'
"""


class LabHost:
    def __init__(self, lab, status):
        self.lab, self.status = lab, status

    @classmethod
    def all(cls, lab):
        subprocess.run([LAB, "--name", lab, "up", "--closed"], check=True, stdout=subprocess.DEVNULL)
        return [cls(lab, host) for host in json.loads(subprocess.check_output([LAB, "--name", lab, "status", "--json"]))["hosts"]]

    def inventory(self):
        return (
            "[all:vars]\nansible_python_interpreter=/usr/bin/python3\n\n[testgroup]\ntesthost ansible_host={address} ansible_user=root"
            " ansible_ssh_private_key_file={key} ansible_ssh_common_args='-o UserKnownHostsFile={known_hosts}'\n"
        ).format(**self.status)

    def replace(self, directory):
        """Creates the host again with a copy of a directory, which tests expect on both machines, and returns the file of its network namespace."""
        subprocess.run([LAB, "--name", self.lab, "reset", self.status["name"]], check=True, capture_output=True)
        files = subprocess.check_output(["tar", "-cP", directory])
        subprocess.run([LAB, "--name", self.lab, "ssh", self.status["name"], "tar -xP"], input=files, check=True)
        network = self.run(ISOLATE).strip()
        for pid in subprocess.check_output(["pgrep", "-x", "systemd-journal"], text=True).split():
            with contextlib.suppress(OSError):  # another host is being replaced
                if os.readlink(path := f"/proc/{pid}/ns/net") == network:
                    return path
        raise LookupError(f"{self.status['name']} has no journald")

    def changes(self):
        """Lines that begin with the path of a file that was changed since replace."""
        return self.run(CHANGES)

    def run(self, script):
        return subprocess.check_output([LAB, "--name", self.lab, "ssh", self.status["name"], "sh"], input=script, text=True, errors="replace")
