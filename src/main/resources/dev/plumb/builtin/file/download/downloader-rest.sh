# The program itself has reported the reason.

  if [ "$failed" -ne 0 ]; then
    echo "Nothing was downloaded from $PLUMB_URL; $dest is as it was." >&2
    exit "$failed"
  fi
}
received() {
  [ "$PLUMB_DIGEST" ] || return 0
  sum=$("$PLUMB_SUM" <"$t")
  if [ "${sum%% *}" != "$PLUMB_DIGEST" ]; then
    echo "The downloaded file has the $PLUMB_SUM ${sum%% *}, not $PLUMB_DIGEST; $dest is as it was." >&2
    exit 1
  fi
}
