# FETCH stands for the commands of curl or wget. They set "$failed", and report the reason themselves.

# runs after host/files/placement-functions.sh
fill() {
  failed=0
  FETCH
  if [ "$failed" -ne 0 ]; then
    echo "Nothing was downloaded from $PLUMB_URL; $dest is as it was." >&2
    exit "$failed"
  fi
}
received() {
  [ "$PLUMB_DIGEST" ] || return 0
  sum=$("$PLUMB_SUM" <"$staged_file")
  if [ "${sum%% *}" != "$PLUMB_DIGEST" ]; then
    echo "The downloaded file has the $PLUMB_SUM ${sum%% *}, not $PLUMB_DIGEST; $dest is as it was." >&2
    exit 1
  fi
}
