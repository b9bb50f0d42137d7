"""A host of the lab that is replaced before each use."""

import contextlib
import json
import os
import shlex
import subprocess
import sys
from pathlib import Path

HERE = Path(__file__).resolve().parent
sys.path.insert(0, str(HERE.parents[1] / "system-tests/lib"))
from lab import Lab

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
: >/etc/resolv.conf
printf '[global]\nno-index = true\nbreak-system-packages = true\n' >/etc/pip.conf
"""

# Prints the files that the installation has changed: an archive of them is much cheaper to unpack than it is to repeat. The tests expect package lists.
INSTALL = r"""
set -e
printf '#!/bin/sh\nexit 101\n' >/usr/sbin/policy-rc.d
chmod +x /usr/sbin/policy-rc.d
touch /run/started
apt-get -qq update >&2
DEBIAN_FRONTEND=noninteractive apt-get -qq install --no-install-recommends %s >/dev/null </dev/null
rm /usr/sbin/policy-rc.d
find / -xdev -mindepth 2 \( -path /var/log/journal -o -path /var/cache/apt/archives -o -path /var/lib/docker \) -prune -o -cnewer /run/started -print0
"""

# Where tests keep their files. A host on which nothing else has changed is used again, by the archive that this file names.
REUSABLE = "/run/peer-reusable"
SCRATCH = ("/root/peer-test", "/tmp/")
CLEAR = "chattr -Rf -i /root/peer-test 2>/dev/null || :; rm -rf /root/peer-test /tmp/*; mkdir -m 700 /root/peer-test; touch /run/started"

NAMESPACE = "\nreadlink /proc/1/ns/net"

CHANGES = r"""
find / -xdev \( -path /var/log -o -path /var/cache -o -path /var/lib/plumb -o -path /var/lib/systemd -o -name '.ansible*' -o -name __pycache__ \) -prune \
  -o -cnewer /run/started \( -type d -empty -printf '%p %y %m %U:%G\n' -o ! -type d -printf '%p %y %m %U:%G %l\n' -type f -fprint0 /run/changed \)
xargs -0r sha256sum </run/changed | sed -E 's/^\\?(\S+)  (.*)/\2 \1/'
"""


class LabHost:
    def __init__(self, lab, status):
        self.lab, self.status = lab, status
        self.reusable = None
        self.last_program = None

    @classmethod
    def first(cls, count, name, release):
        lab = Lab(name)
        lab.up(*(f"node{number}" for number in range(count)), release=release)
        return [cls(lab, host) for host in lab.hosts()[:count]]

    def inventory(self, local):
        if local:
            return "[testgroup]\ntesthost ansible_connection=local ansible_python_interpreter=/usr/bin/python3\n"
        return (
            "[all:vars]\nansible_python_interpreter=/usr/bin/python3\n\n[testgroup]\ntesthost ansible_host={address} ansible_user=root"
            " ansible_ssh_private_key_file={key} ansible_ssh_common_args='-o UserKnownHostsFile={known_hosts}'\n"
        ).format(**self.status)

    def renew(self, setup, archive, directory, keep):
        """Sets the host up as a file of hosts/ describes, with a copy of a directory, which tests expect on both machines.
        Returns the file of its network namespace. The archive keeps the installed packages for the next host."""
        if self.run(f"cat {REUSABLE} 2>/dev/null; rm -f {REUSABLE}").strip() != str(archive) and not keep:
            self.replace(setup, archive)
        self.reusable = archive, (*SCRATCH, *setup.get("renewed", []))
        self.ssh("tar -xP", input=subprocess.check_output(["tar", "-cP", directory]))
        start = f"set -e\n(\n:\n{setup.get('start', '')}\n) >/dev/null </dev/null\n"
        return f"{self.process(self.run(start + CLEAR + NAMESPACE))}/ns/net"

    def variables(self, setup):
        """The variables of a file of hosts/, with those that only the host knows."""
        return setup.get("variables", {}) | (json.loads(self.run(setup["host_variables"])) if "host_variables" in setup else {})

    def replace(self, setup, archive):
        self.lab.reset(self.status["name"])
        # Not over SSH, which would encrypt hundreds of megabytes.
        inside = ["nsenter", f"--root={self.process(self.run(ISOLATE + NAMESPACE))}/root", "--wd=/", "env", "-C", "/", "tar", "-P", "--numeric-owner"]
        if archive.exists():
            with open(archive, "rb") as file:
                subprocess.run([*inside, "-x"], stdin=file, check=True)
            self.run("systemctl daemon-reload; systemd-tmpfiles --create 2>/dev/null || :")
        else:
            names = self.run(INSTALL % " ".join(setup["packages"]))
            with open(part := archive.with_suffix(f".{self.status['name']}"), "wb") as file:
                subprocess.run([*inside, "-c", "--null", "--no-recursion", "-T", "-"], input=names.encode(), stdout=file, check=True)
            part.rename(archive)
        self.ssh("tee /etc/python3*/sitecustomize.py", input=(HERE / "sitecustomize.py").read_bytes(), stdout=subprocess.DEVNULL)

    def process(self, network):
        """Returns the directory in /proc of a process of the host, by what NAMESPACE prints."""
        for pid in subprocess.check_output(["pgrep", "-x", "systemd-journal"], text=True).split():
            with contextlib.suppress(OSError):  # another host is being replaced
                if os.readlink(f"/proc/{pid}/ns/net") == network.strip():
                    return f"/proc/{pid}"
        raise LookupError(f"{self.status['name']} has no journald")

    def changes(self):
        """Lines that begin with the path of a file that was changed since renew."""
        changed = self.run(CHANGES)
        archive, renewed = self.reusable
        if all(line.startswith(renewed) for line in changed.splitlines()):
            self.run(f"echo {shlex.quote(str(archive))} >{REUSABLE}")
        return changed

    def ssh(self, command, **streams):
        subprocess.run(self.lab.ssh_command(self.status["name"], command), check=True, **streams)

    def run(self, script):
        return self.lab.output(self.status["name"], "sh", stdin=script)
