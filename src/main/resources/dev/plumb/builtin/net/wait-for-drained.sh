# title: connections like
# Arguments: an expression for lines of /proc/net/tcp, then hosts whose connections do not count.

wanted=$1
shift
# The table has IPv4 addresses as hexadecimal digits, the last byte first.
excluded=$(
  for host; do
    getent ahostsv4 "$host" || echo "The host $host in exclude_hosts has no IPv4 address." >&2
  done | awk '{ split($1, byte, "."); printf "|%02X%02X%02X%02X", byte[4], byte[3], byte[2], byte[1] }'
)
! cat /proc/net/tcp /proc/net/tcp6 2>/dev/null | grep -E -e "$wanted" |
  grep -Evq -e "^ *[0-9]+: [^ ]+ (0000000000000000FFFF0000)?(none$excluded):"
