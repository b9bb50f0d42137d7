# shellcheck disable=SC3065 # every sh has -k
# include record-gaps.sh
has() {
  [ -e "$d/$1" ] || return
  [ -O "$d/$1" ] && [ ! -h "$d/$1" ] || exit 1
}
show() {
  has "$1" || return 0
  printf '\n== %s\n' "$1" && cat "$d/$1" && printf . || exit 1
}
# Prints each file between a line with its name and a dot, which shows how it ends.
# The file managed is the last. If the host has gzip, it is compressed and has no dot.
print_files() {
  printf 'files %s' "$d"
  for each in "$d"/undo/*/due; do
    [ ! -e "$each" ] || { each=${each%/due}; printf '\n== due %s\n.' "${each##*/}"; }
  done
  for each in "$d"/lost.[0-9a-f]*; do
    [ ! -e "$each" ] || printf '\n== lost %s\n.' "${each##*/lost.}"
  done
  ! has young || while read -r process name; do
    [ -d "/proc/$process" ] || printf '\n== ended %s %s\n.' "$process" "$name"
  done <"$d/young"
  show applied.1
  if has_older_notes; then show applied; fi
  has managed || exit 0
  if [ -k "$f" ] || has_outdated; then
    printf '\n== managed\n' && print_joined && { [ ! -k "$f" ] || print_gap; } && printf .
    exit
  fi
  printf '\n== managed.gz\n'
  gzip -1 <"$d/managed" 2>/dev/null || show managed
}
