"""The host of a closed lab that stands in for the sites from which projects download."""

import hashlib
import shlex
from pathlib import Path

import yaml  # type: ignore

from lab import ROOT, Lab  # type: ignore

STAND_INS = ROOT / "lab/stand-ins/sources"
NAMES = (STAND_INS / "names").read_text().split()
HOST = "node0"


class Sources:
    def __init__(self, lab: Lab, hosts: Path) -> None:
        """Sets the host up, unless an earlier run has kept it. Writes a table of hosts in which each site has its address."""
        self.lab, self.hosts = lab, hosts
        digest = hashlib.sha256(b"".join(file.read_bytes() for file in sorted(STAND_INS.rglob("*")) if file.is_file())).hexdigest()
        if lab.run(HOST, f"test -e /srv/{digest}").returncode:
            lab.reset(HOST, release=13)
            lab.output(HOST, f"/opt/lab/stand-ins/sources/serve && touch /srv/{digest}")
        address = lab.address(HOST)
        hosts.write_text(Path("/etc/hosts").read_text() + "".join(f"\n{address} {name}" for name in NAMES) + "\n")

    @property
    def play(self) -> str:
        """What a twin needs only on this lab: it trusts the stand-ins, and saves the time of recommended packages."""
        files = {"/usr/local/share/ca-certificates/stand-ins.crt": self.lab.output(HOST, "cat /srv/ca.crt"),
                 "/etc/apt/apt.conf.d/50small": 'APT::Install-Recommends "false";\n'}
        tasks = [*({"copy": {"dest": path, "content": text, "mode": "0644"}} for path, text in files.items()), {"command": "update-ca-certificates"}]
        return str(yaml.safe_dump([{"hosts": "all", "become": True, "gather_facts": False, "tasks": tasks}]))

    def checksum(self, url: str) -> str:
        return str(self.lab.output(HOST, f"sha256sum /srv/www/{shlex.quote(url)}").split()[0])

    def around(self, command: list[str]) -> list[str]:
        """Returns the command in a mount namespace whose names of sites lead to the stand-ins."""
        return ["unshare", "--mount", "sh", "-ec", 'mount --bind "$0" /etc/hosts; exec "$@"', str(self.hosts), *command]
