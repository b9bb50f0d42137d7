# title: fragments
# A link in a directory of another user could lead to a secret, which the new file would show.

# include remote/enter.sh
visit "$1"
ls -a . >/dev/null || exit
if mine; then m=yes; else m=; fi
for a in * .*; do
  [ -f "./$a" ] || continue
  if [ "$m" ]; then f=./$a
  else
    [ ! -L "./$a" ] || hop "$a"
    here
    opened
    f=/proc/self/fd/3
  fi
  n=$(wc -c <"$f") || exit
  printf '%s\0%d\0' "$a" "$n"
  cat <"$f" || exit
done
