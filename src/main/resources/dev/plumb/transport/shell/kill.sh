[ -e "$2/$3.c" ] || [ -e "$2/$(($3 + 1)).o" ] || [ -e "$2/s" ] && exit 0
[ -z "$4" ] || [ "$(find "$2" -type f -size "+$4")" ] || exit 0
all=
for f in /proc/[0-9]*/stat; do
  { read -r line <"$f"; } 2>/dev/null || continue
  id=${f#/proc/}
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
kill -s TERM $found 2>/dev/null
for i in 1 2 3 4 5 6 7 8 9 10; do
  left=
  for id in $found; do kill -s 0 "$id" 2>/dev/null && left=1; done
  [ "$left" ] || exit 0
  sleep 0.1 2>/dev/null || sleep 1
done
kill -s KILL $found 2>/dev/null
exit 0
