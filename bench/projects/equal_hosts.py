"""What makes lab hosts comparable: the same start, their state as lines, and the differences that mean nothing."""

from pathlib import Path

# The package lists are fetched once, so that all hosts get the same versions. Ansible would install python3-apt on its host only.
FETCH_LISTS = """
set -e
apt-get -qq update >&2
mkdir -p /tmp/debs/partial
apt-get -qq install --download-only --no-install-recommends -o Dir::Cache::archives=/tmp/debs python3-apt >&2
cd / && tar -c --ignore-failed-read var/lib/apt/lists var/cache/apt/*.bin tmp/debs
"""
BEGIN = "touch /var/tmp/begin"
PREPARE = f"tar -xC / && dpkg -i /tmp/debs/*.deb && {BEGIN}"
# Recommended packages would take most of the time, and include kernels.
SMALL = "echo 'APT::Install-Recommends \"false\";' >/etc/apt/apt.conf.d/99small"

STATE = Path(__file__).with_name("state.sh").read_text()

# Differences that plumb does not cause.
EXPECTED = {
    "random keys of the host": r"(var/spool/postfix/)?etc/ssl/(certs|private)/(ssl-cert-snakeoil\.(pem|key)|[0-9a-f]{8}\.0)",
    "the history that etckeeper keeps": r"etc/\.git/.*",
    "postalias writes the time into it": r"etc/aliases\.db",
    "backups, with the time in their names": r".*\.\d[-0-9a-fTZ@:.]+~|var/backups/etcd-\d.*",
    "random keys of the SSH server": r"etc/ssh/ssh_host_\w+_key(\.pub)?",
    "plumb's lock on a host, of a user other than root": r".*/\.local(/state(/plumb.*)?)?",
    "backups by the tools that change users": r"etc/(passwd|shadow|group|gshadow|subuid|subgid)-",
}
