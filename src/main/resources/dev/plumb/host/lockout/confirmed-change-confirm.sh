# title: confirm
# It may be repeated. Only a confirmed trial removes its directory.

# include confirmed-change-functions.sh
if [ ! -d "$d/decided" ] && watched; then
  if [ -e "$d/seen" ]; then
    if mkdir "$d/decided" 2>/dev/null; then true >"$d/confirmed"; exit 0; fi
  elif [ -e "$d/made" ]; then
    : >"$d/seen"
    exit AGAIN
  else
    read -r began <"$d/began" && read -r now x </proc/uptime || exit
    [ $((${now%.*} - began)) -gt 600 ] || exit AGAIN
    echo "The change has not ended within 10 minutes. The host rolls it back when it ends." >&2
    exit 1
  fi
fi
if [ -e "$d/confirmed" ] || [ ! -d "$d" ]; then exit 0; fi
if [ -e "$d/failed" ]; then cat "$d/output" >&2; rm -rf "$d"; exit 1; fi
if [ -d "$d/decided" ]; then
  echo "The host has taken the change back, or is about to: no new connection came through in time." >&2
else
  echo "The process that makes the change on the host was killed. Run plumb again." >&2
fi
exit 1
