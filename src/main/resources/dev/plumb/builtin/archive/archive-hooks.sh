# runs after host/files/placement-functions.sh
# include archive-refuse.sh
trap 'exit 1' USR1
fill() {
# include archive-pack.sh
pack "$@"
}
received() {
  [ -s "$staged_file" ] || no "nothing was packed"
  directory_time=$(date -r . +%s)
}
# The archive itself must not change the time of a directory that it contains.
placed() {
  saved_ifs=$IFS
  IFS='
'
  for path in $PLUMB_PATHS; do
    case $work_dir/ in "${path%/}"/*) touch -d "@$directory_time" . ;; esac
  done
  IFS=$saved_ifs
}
