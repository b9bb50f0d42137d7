# An archive of the same files has the same bytes: its names are sorted, and it does not contain
# the time of packing. So the digest of what would be packed shows whether it is current.

space=$IFS
IFS='
'
# Compares a pattern with a path name by name, until one of them ends. "$rest" is left of the pattern.
agree() {
  rest=$1 z=$2
  while [ "$rest" ] && [ "$z" ]; do
    rest=${rest#/} z=${z#/}
    c=${rest%%/*} e=${z%%/*}
    case $e in $c) ;; *) return 1 ;; esac
    rest=${rest#"$c"} z=${z#"$e"}
  done
}
files=
for x in $PLUMB_PATHS; do
  set -f
  for y in $PLUMB_EXCLUDED; do if agree "$y" "$x" && [ -z "$rest" ]; then continue 2; fi; done
  case $x in
    "$PLUMB_ARCHIVE".*~) continue ;;
    *"$IFS"*) refuse LINE_BREAK "$x" ;;
  esac
  if [ "$x" != "$PLUMB_ARCHIVE" ] && { [ -e "$x" ] || [ -L "$x" ]; }; then files="$files$IFS$x"; fi
done
set -f
set -- $files
root=
for x; do
  d=${x%/*}/
  root=${root:-$d}
  while case $d in "$root"*) false ;; esac; do root=${root%/} root=${root%/*}/; done
done
squeeze() {
  case $PLUMB_FORMAT in
    gz) gzip -nc ;;
    bz2) bzip2 -c ;;
    xz) xz -T1 -c ;;
    *) cat ;;
  esac
}
# tar itself enters the directories, so nobody can exchange one for a link meanwhile; zip would follow links.
pack() {
  n=$IFS
  IFS=$space
  case $#$PLUMB_FORMAT in
    1gz | 1bz2 | 1xz)
      if [ -f "$1" ] && [ -z "$PLUMB_FORCE" ]; then
        enter "$1" yes
        opened
        squeeze <&3
        return
      fi ;;
  esac
  visit "$root"
  IFS=$n
  x=$(printf %s "${PLUMB_ARCHIVE#"$root"}" | sed 's/[[*?\]/\\&/g')
  set -- '--exclude=.plumb-*' '--exclude=*/.plumb-*' --no-wildcards-match-slash "--exclude=$x" "--exclude=$x.*~"
  for x in $PLUMB_EXCLUDED; do
    if agree "$x" "${root%/}" && [ "$rest" ]; then set -- "$@" "--exclude=${rest#/}"; fi
  done
  for x in $files; do
    for y in $files; do case $x in "$y"/*) continue 2 ;; esac; done
    printf '%s\n' "${x#"$root"}"
  done | LC_ALL=C sort -u | {
    # The pipe hides a failure, and the archive would lack files. Status 1 means that one changed meanwhile.
    tar -cf - --sort=name --anchored "$@" --verbatim-files-from -T - || [ "$?$PLUMB_REMOVE" = 1 ] || kill -s USR1 $$
  } | if [ "$PLUMB_FORMAT" = zip ]; then
    _exit=
    temporary /var/tmp && mkdir "$_tmp/files" && cd -- "$_tmp/files" && tar -xf - || exit 1
    x=$(find . -name "$(printf '*[\n\r]*')" -o ! -type f ! -type d ! -type l)
    [ -z "$x" ] || printf 'plumb: zip cannot pack special files and names with line breaks; use another format for %s\n' "$x" >&2
    find . -name . -o -print | LC_ALL=C sort | {
      { [ -z "$x" ] && zip -qXy -nw -MM - -@; } || kill -s USR1 $$
    } | cat
  else squeeze; fi
}
