# title: wait for the daemon of
# include journal-functions.sh
seconds=$3
eval "set -- ${CONDITION:?}"
end=$(($(date +%s) + seconds))
stopped=$(($(date +%s) + 100))
until "$@" </dev/null >/dev/null 2>&1 || damaged; do
  # The time counts from the end of the old process. systemd kills one that hangs only after 90 seconds.
  if [ "$(date +%s)" -lt "$stopped" ] && [ "$(systemctl is-active -- "$unit" 2>/dev/null)" = deactivating ]; then
    end=$(($(date +%s) + seconds))
  fi
  if [ "$(date +%s)" -ge "$end" ]; then
    { echo "$unit does not serve after $seconds s. LOG_HEADING"; last_lines; cat; } >&2
    exit 1
  fi
  sleep 1
done
