# Ends the processes of a job, which are below the loop or one of its helpers; see ShellLoop.killCommand and concurrent.sh.
# Arguments: the process id and directory of the loop, the job, and the blocks of output that are tolerated.

loop=$1 dir=$2
runner_of() { { read -r runner <"$dir/$1.t"; } 2>/dev/null || runner=$loop; }
[ -e "$dir/$3.c" ] || [ -e "$dir/s" ] && exit 0
[ -e "$dir/$(($3 + 1)).o" ] && runner_of $(($3 + 1)) && [ "$runner" = "$loop" ] && exit 0
jobs=$3
[ -z "$4" ] || jobs=$(find "$dir" -type f -size "+$4")
runners=' '
for job in $jobs; do
  job=${job##*/}
  job=${job%.*}
  [ -e "$dir/$job.s" ] || { runner_of "$job"; runners="$runners$runner "; }
done
[ "$runners" != ' ' ] || exit 0
spared=$runners
for job in "$dir"/*.t; do
  job=${job##*/}
  runner_of "${job%.t}"
  spared="$spared$runner "
done
# Each process, as PID:PARENT.
all=
for stat_file in /proc/[0-9]*/stat; do
  { read -r line <"$stat_file"; } 2>/dev/null || continue
  id=${stat_file#/proc/}
  rest=${line##*) }
  rest=${rest#* }
  all="$all ${id%/stat}:${rest%% *}"
done
found=$runners
again=1
while [ "$again" ]; do
  again=
  for pair in $all; do
    case $spared$found in *" ${pair%:*} "*) continue ;; esac
    case $found in *" ${pair#*:} "*) found="$found${pair%:*} "; again=1 ;; esac
  done
done
found=${found#"$runners"}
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
