# Its three words are followed by those of the change, as many as the third states, and those of the
# undo. "$began" is the uptime, in hundredths of a second, before the client began to wait. A change that
# ends within that wait is older than the first connection. A slower one needs a further connection, and
# gets more time for it.
#
# A shutdown takes the change back: it may be stored in a file.

trial=$1 seconds=$2 change_words=$3 began=$PLUMB_BEGAN
shift 3
undo() { ( shift "$change_words"; exec "$@" ) <"$trial/before"; rm -f "$trial/before" "$trial/change"; }
change() {
  undo_words=$(($# - change_words)) rotated=0
  while [ $rotated -lt "$change_words" ]; do set -- "$@" "$1"; shift; rotated=$((rotated + 1)); done
  shift "$undo_words"
  "$@" <"$trial/change" >"$trial/output" 2>&1
}
sleep 1
ending=
trap ending=yes HUP INT TERM
if ! change "$@"; then
  undo "$@"
  : >"$trial/failed"
  exit
fi
read -r now _ </proc/uptime
# shellcheck disable=SC2170 # a placeholder
if [ $((${now%.*}${now#*.} - began)) -lt QUICK ]; then : >"$trial/seen"; else seconds=$((seconds + 15)); fi
: >"$trial/made"
waited=0
while [ $waited -lt "$seconds" ] && [ ! -d "$trial/decided" ] && [ -z "$ending" ]; do sleep 1; waited=$((waited + 1)); done
trap "" HUP INT TERM
if mkdir "$trial/decided" 2>/dev/null; then undo "$@"; else mv "$trial" "$trial.$$" && rm -rf "$trial.$$"; fi
