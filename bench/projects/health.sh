#!/bin/bash
# Prints what law 9 compares: running services, listening ports, and the digests of files and of plumb's copies.
set -eo pipefail

# Those that start on demand end by themselves.
systemctl list-units --no-legend --plain --type=service --state=running,failed |
  awk '$1 !~ /^(systemd-(hostnamed|timedated|localed)|packagekit|polkit|user@)/ {print $4, $1}'
# The kernel picks high ports at random.
ss -Hlntu | awk '{port = $5; sub(/.*:/, "", port); if (port + 0 < 32768) print "listening", $1, $5}'
for top in /etc /home /opt /root /srv /usr/local /var/www /var/backups /var/lib/plumb; do
  [[ ! -d $top ]] || find $top -xdev -name .ansible -prune -o -type f -exec sha256sum {} +
done | sed 's/^/digest /'
