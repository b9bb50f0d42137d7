# shellcheck disable=SC2170,SC2154 # plumb puts a number in place of MAX_BYTES; save-before.sh sets the variables
# has_room SIZE: whether the disk keeps as much free space as the copies take, with this one and the run's "$used" bytes.
# Earlier runs with large copies count too, and make room, the oldest first. The disk is asked once for each MiB.
has_room() {
  [ $(((used + $1) >> 20)) != $((used >> 20)) ] || return 0
  while :; do
    free=$(df -Pk -- "$log_dir/" | awk 'NR == 2 { print $4 }')
    case $free in '' | *[!0-9]*) return 0 ;; esac
    held=0 oldest=
    for other in "$d"/undo/*."$runs"; do
      # An undo reads the logs of other runs, and keeps all. The next run may need that of an interrupted one.
      [ "$keep" -gt 0 ] && [ "$other" != "$log_dir" ] && [ ! -e "$other/due" ] && [ -s "$other/size" ] || continue
      read -r bytes _ <"$other/size"
      [ "$bytes" -le MAX_BYTES ] || held=$((held + bytes)) oldest=${oldest:-$other}
    done
    spare=$((free * 1024 - $1 - used - $1))
    [ $spare -lt $held ] || return 0
    [ "$oldest" ] && [ $((spare + held)) -ge 0 ] && rm -rf -- "$oldest" || return 1
  done
}
