"""A runner of GitHub as on Ubuntu 26.04: the job belongs to an ordinary user, whose sudo is sudo-rs."""

import shlex
import subprocess

from recipes import GitHub, write  # type: ignore
from stories import HOST

# Runs on a lab host. The program of Debian 13 gets that release's C library, so that it runs on an older control machine.
FETCH = """set -e
exec 3>&1 >/dev/null
cd "$(mktemp -d)"
chmod 755 .
apt-get -qq update
apt-get -qq -o APT::Sandbox::User=root download patchelf
mkdir -p lists/partial
sed -n '1s/bookworm\\|trixie/trixie/p' /etc/apt/sources.list >trixie.list
for command in update 'download sudo-rs libc6'; do
  apt-get -qq -o APT::Sandbox::User=root -o Dir::Etc::SourceList="$PWD/trixie.list" \\
    -o Dir::State::Lists="$PWD/lists" -o Dir::State::Status=/dev/null -o Dir::Cache="$PWD" $command
done
for package in *.deb; do dpkg --extract "$package" files; done
mkdir -p sudo-rs/bin
cp -a files/usr/lib/*-linux-gnu sudo-rs/lib
cp "$(find files -type f -name 'sudo*' -perm -u+x | head -n 1)" sudo-rs/bin/sudo
files/usr/bin/patchelf --set-interpreter "$1/lib/$(cd sudo-rs/lib && echo ld-linux*)" sudo-rs/bin/sudo
files/usr/bin/patchelf --force-rpath --set-rpath "$1/lib" sudo-rs/bin/sudo
tar -C sudo-rs -c . >&3
"""

# The job has its own mount namespace, so nothing else sees this sudo or its rule.
ENTER = """mount -t tmpfs -o mode=755 tmpfs ../sudo-rs
tar -C ../sudo-rs -xf ../sudo-rs.tar
chmod 4755 ../sudo-rs/bin/sudo
printf '%s\\n' 'Defaults secure_path="/usr/sbin:/usr/bin:/sbin:/bin"' 'nobody ALL=(ALL:ALL) NOPASSWD: ALL' >../sudo-rs/sudoers
chmod 440 ../sudo-rs/sudoers
mount --bind ../sudo-rs/sudoers /etc/sudoers
PATH=$(realpath ../sudo-rs/bin):$PATH
sudo --version 2>&1 | grep sudo-rs
chown -R nobody . "$HOME" "$RUNNER_TEMP"
"""


class GitHubWithSudoRs(GitHub):  # type: ignore
    def action(self, script: str, variables: dict[str, str]) -> int:
        home, files = self.work / "runner", self.work / "sudo-rs"
        files.mkdir()
        self.work.chmod(0o755)
        with open(self.work / "sudo-rs.tar", "wb") as archive:
            subprocess.run(self.lab.ssh_command(HOST, f"sh -c {shlex.quote(FETCH)} - {files}"), stdin=subprocess.DEVNULL, stdout=archive, check=True)
        write(home / "temp/output", "")
        variables |= {"HOME": str(home), "RUNNER_TEMP": str(home / "temp"), "GITHUB_OUTPUT": str(home / "temp/output"),
                      "GITHUB_STEP_SUMMARY": str(home / "temp/summary")}
        return int(self.shell(f"{ENTER}setpriv --reuid nobody --regid nogroup --clear-groups bash -eo pipefail -c {shlex.quote(script)}", variables))
