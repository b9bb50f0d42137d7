# title: record the last-applied state
# shellcheck disable=SC3065 # every sh has -k
# usage: append NAME OLDER_LINE [SETTLED_NAME...] <LINES | line NAME LINE | compact SIZE <LINES
# The status is always 0: a full disk must not prevent the change that frees it.
# include record-gaps.sh
append() {
  [ -s "$f" ] || echo 'plumb_applied 2' >"$f" || return
  [ ! -k "$f" ] || { print_gap >>"$f" && chmod -t "$f" && rm -f "$d/lost.-"; } || return
  # Without space for both, the two files stay, and are read as one.
  ! has_outdated || { print_joined >"$f.$$" && mv -f "$f.$$" "$f" && rm "$f.outdated"; } || rm -f "$f.$$"
  if has_older_notes; then
    printf '\n%s\n' "$1" >>"$f" && cat "$d/applied" >>"$d/applied.1" && rm "$d/applied" || return
  fi
  [ -e "$d/applied" ] || printf %s "$stub" >"$d/applied" || rm -f "$d/applied"
  cat >>"$f"
}
unwritten() { echo 'plumb: the record is unwritten' >&2; exit 0; }
# A record that seems complete would let a repair undo the change that it lacks.
lose() {
  chmod +t "$f"
  true >"$d/lost.$1"
  [ -z "$(tail -c 1 "$f")" ] || dd if=/dev/null of="$f" bs=1 seek=$(($(whole_lines "$f" | wc -c))) 2>/dev/null
  unwritten
}

[ -d "$d" ] || (umask 022; mkdir -p "$d" && [ -O "$d" ] && [ ! -h "$d" ]) || unwritten
umask 077
[ ! -h "$f" ] || exit 0
[ ! -e "$f" ] || read -r header <"$f"
case $header in 'plumb_applied '[3-9] | 'plumb_applied '[1-9][0-9]) exit 0 ;; esac
case $1 in
  append)
    append "$3" || lose "$2"
    [ $# -le 3 ] || { shift 3; for name; do rm -f -- "$d/lost.$name"; done; } ;;
  line) [ ! -s "$f" ] || [ -k "$f" ] || printf '%s\n' "$3" >>"$f" || lose "$2" ;;
  compact)
    if cat >"$f.new" && [ ! -k "$f" ] && [ "$(wc -c <"$f")" -eq "$2" ]; then mv -f "$f.new" "$f"; else rm -f "$f.new"; fi ;;
esac
exit 0
