# A log that does not exist yet is no error of the configuration, and logrotate works with an unknown option.
command -v logrotate >/dev/null || exit 127
found=$(logrotate -d -s /dev/null /etc/logrotate.conf 2>&1 | grep -E '^error: |^warning: .*unknown option' | grep -v '^error: stat of ')
printf '%s\n' "$found"
! printf '%s\n' "$found" | grep -q '^error: '
