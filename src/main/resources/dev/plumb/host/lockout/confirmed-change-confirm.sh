# title: confirm
# It may be repeated. Only a confirmed trial removes its directory.

# include confirmed-change-functions.sh
# Each further connection would count against a limit on logins that the change has just set.
waited=0
while [ $waited -lt 20 ] && [ ! -e "$trial/made" ] && watched; do sleep 1; waited=$((waited + 1)); done
if [ ! -d "$trial/decided" ] && watched; then
  if [ -e "$trial/seen" ]; then
    if mkdir "$trial/decided" 2>/dev/null; then true >"$trial/confirmed"; exit 0; fi
  elif [ -e "$trial/made" ]; then
    : >"$trial/seen"
    # shellcheck disable=SC2242 # a placeholder
    exit AGAIN
  else
    read -r began <"$trial/began" && read -r now _ </proc/uptime || exit
    # shellcheck disable=SC2242 # a placeholder
    [ $((${now%.*} - began)) -gt 600 ] || exit AGAIN
    echo "The change has not ended within 10 minutes. The host rolls it back when it ends." >&2
    exit 1
  fi
fi
if [ -e "$trial/confirmed" ] || [ ! -d "$trial" ]; then exit 0; fi
if [ -e "$trial/failed" ]; then cat "$trial/output" >&2; rm -rf "$trial"; exit 1; fi
if [ -d "$trial/decided" ]; then
  echo "The host has taken the change back, or is about to: no new connection came through in time." >&2
  echo "Allow plumb's login (port ${SSH_CONNECTION##* }) in an earlier task, or move to the new login first: restart sshd, and set ansible_port or ansible_user with set_fact." >&2
else
  echo "The process that makes the change on the host was killed. Run plumb again." >&2
fi
exit 1
