# Prints the UUIDs of devices, and the sizes of the file systems at the arguments after the first, which is a timeout in seconds.
# A server that is down must not block the run. Only after a timeout is each file system asked by itself.
mount_details() {
  seconds=$1
  shift
  marker uuids
  timeout "$seconds" lsblk --list --noheadings --paths --output NAME,UUID --exclude 2 2>/dev/null
  marker usage
  [ $# -gt 0 ] || return 0
  timeout "$seconds" stat -f -c '%S %b %a %c %d %n' -- "$@" 2>/dev/null
  [ $? -ge 124 ] || return 0
  for point; do
    timeout "$seconds" stat -f -c '%S %b %a %c %d %n' -- "$point" 2>/dev/null
    [ $? -lt 124 ] || printf 'late %s\n' "$point"
  done
}
# Sets $point to a mount point without the escapes of its table.
unescape() {
  case $1 in *\\*) point=$(printf %b "$(printf %s "$1" | sed 's/\\/\\0/g')") ;; *) point=$1 ;; esac
}
