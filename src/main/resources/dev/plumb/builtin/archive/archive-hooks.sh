# include archive-refuse.sh
trap 'exit 1' USR1
fill() {
# include archive-pack.sh
pack "$@"
}
received() {
  [ -s "$t" ] || no "nothing was packed"
  k=$(date -r . +%s)
}
# The archive itself must not change the time of a directory that it contains.
placed() {
  n=$IFS
  IFS='
'
  for x in $PLUMB_PATHS; do
    case $h/ in "${x%/}"/*) touch -d "@$k" . ;; esac
  done
  IFS=$n
}
