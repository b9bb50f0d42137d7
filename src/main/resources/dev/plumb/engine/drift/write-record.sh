# title: record the last-applied state
# usage: append OLDER_LINE <LINES | line LINE | compact SIZE <LINES
# The status is always 0: a full disk must not prevent the change that frees it.
# include record-directory.sh
f=$d/managed
append() {
  [ -s "$f" ] || echo 'plumb_applied 2' >"$f" || return
  if has_older_notes; then
    printf '\n%s\n' "$1" >>"$f" && cat "$d/applied" >>"$d/applied.1" && rm "$d/applied" || return
  fi
  [ -e "$d/applied" ] || printf %s "$stub" >"$d/applied"
  cat >>"$f"
}
[ -d "$d" ] || (umask 022; mkdir -p "$d" && [ -O "$d" ] && [ ! -h "$d" ]) || exit 0
umask 077
[ ! -h "$f" ] || exit 0
[ ! -e "$f" ] || read -r header <"$f"
case $header in 'plumb_applied '[3-9] | 'plumb_applied '[1-9][0-9]) exit 0 ;; esac
case $1 in
  # A record that lacks a change would let a repair undo it. An empty file counts as damaged.
  append) append "$2" || { mv -f "$f" "$f.outdated"; true >"$f"; } ;;
  line) [ ! -s "$f" ] || printf '%s\n' "$2" >>"$f" ;;
  compact)
    if cat >"$f.new" && [ "$(wc -c <"$f")" -eq "$2" ]; then mv -f "$f.new" "$f"; else rm -f "$f.new"; fi ;;
esac
exit 0
