# title: read the last-applied state
# Prints each file between a line with its name and a dot, which shows how it ends.
# include record-directory.sh
show() {
  [ -e "$d/$1" ] || return 0
  [ -O "$d/$1" ] && [ ! -h "$d/$1" ] || exit 1
  printf '\n== %s\n' "$1" && cat "$d/$1" && printf . || exit 1
}
printf 'files %s' "$d"
show managed
show applied.1
if has_older_notes; then show applied; fi
