# title: wait for the daemon of
# include journal-functions.sh
seconds=$3
eval "set -- ${CONDITION:?}"
end=$(($(date +%s) + seconds))
until "$@" </dev/null >/dev/null 2>&1 || damaged; do
  if [ "$(date +%s)" -ge "$end" ]; then
    { echo "$unit does not serve after $seconds s. Its journal ends with:"; last_lines; cat; } >&2
    exit 1
  fi
  sleep 1
done
