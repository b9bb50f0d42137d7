# Prints the end of the log of $unit, and fails.
# shellcheck disable=SC2154 # the including script sets $unit

log=$(journalctl --quiet --no-pager --output=cat --lines=12 "${scope:--}-unit=$unit" 2>/dev/null)
if [ -n "$log" ]; then
  echo 'LOG_HEADING' >&2
  printf '%s\n' "$log" >&2
fi
exit 1
