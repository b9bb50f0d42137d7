# Its three words are followed by those of the change, as many as the third states, and those of the
# undo. "$began" is the uptime, in hundredths of a second, before the client began to wait. A change that
# ends within that wait is older than the first connection. A slower one needs a further connection, and
# gets more time for it.
#
# A shutdown takes the change back: it may be stored in a file.

d=$1 t=$2 n=$3 began=$PLUMB_BEGAN
shift 3
undo() { ( shift "$n"; exec "$@" ) <"$d/before"; rm -f "$d/before" "$d/change"; }
change() {
  m=$(($# - n)) i=0
  while [ $i -lt "$n" ]; do set -- "$@" "$1"; shift; i=$((i + 1)); done
  shift "$m"
  "$@" <"$d/change" >"$d/output" 2>&1
}
sleep 1
ending=
trap ending=yes HUP INT TERM
if ! change "$@"; then
  undo "$@"
  : >"$d/failed"
  exit
fi
read -r now x </proc/uptime
if [ $((${now%.*}${now#*.} - began)) -lt QUICK ]; then : >"$d/seen"; else t=$((t + 15)); fi
: >"$d/made"
i=0
while [ $i -lt "$t" ] && [ ! -d "$d/decided" ] && [ -z "$ending" ]; do sleep 1; i=$((i + 1)); done
trap "" HUP INT TERM
if mkdir "$d/decided" 2>/dev/null; then undo "$@"; else mv "$d" "$d.$$" && rm -rf "$d.$$"; fi
