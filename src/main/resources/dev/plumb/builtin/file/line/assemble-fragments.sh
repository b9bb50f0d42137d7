# title: fragments
# A link in a directory of another user could lead to a secret, which the new file would show.

# include remote/enter.sh
visit "$1"
ls -a . >/dev/null || exit
if mine; then trusted=yes; else trusted=; fi
for entry_name in * .*; do
  [ -f "./$entry_name" ] || continue
  if [ "$trusted" ]; then fragment=./$entry_name
  else
    [ ! -L "./$entry_name" ] || hop "$entry_name"
    here
    opened
    fragment=/proc/self/fd/3
  fi
  size=$(wc -c <"$fragment") || exit
  printf '%s\0%d\0' "$entry_name" "$size"
  cat <"$fragment" || exit
done
