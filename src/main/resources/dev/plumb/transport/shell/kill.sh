# Ends the processes below a loop; see ShellLoop.killCommand.
# Arguments: the process id and directory of the loop, the job, and the blocks of output that are tolerated.

[ -e "$2/$3.c" ] || [ -e "$2/$(($3 + 1)).o" ] || [ -e "$2/s" ] && exit 0
[ -z "$4" ] || [ "$(find "$2" -type f -size "+$4")" ] || exit 0
# Each process, as PID:PARENT.
all=
for stat_file in /proc/[0-9]*/stat; do
  { read -r line <"$stat_file"; } 2>/dev/null || continue
  id=${stat_file#/proc/}
  rest=${line##*) }
  rest=${rest#* }
  all="$all ${id%/stat}:${rest%% *}"
done
found=" $1 "
again=1
while [ "$again" ]; do
  again=
  for pair in $all; do
    case $found in *" ${pair%:*} "*) continue ;; esac
    case $found in *" ${pair#*:} "*) found="$found${pair%:*} "; again=1 ;; esac
  done
done
found=${found#" $1 "}
[ "$found" ] || exit 0
# shellcheck disable=SC2086 # split on purpose
kill -s TERM $found 2>/dev/null
for _ in 1 2 3 4 5 6 7 8 9 10; do
  left=
  for id in $found; do kill -s 0 "$id" 2>/dev/null && left=1; done
  [ "$left" ] || exit 0
  sleep 0.1 2>/dev/null || sleep 1
done
# shellcheck disable=SC2086 # split on purpose
kill -s KILL $found 2>/dev/null
exit 0
