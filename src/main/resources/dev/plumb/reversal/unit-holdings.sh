# holdings SCOPE UNIT: prints a line for each thing that a stop of the unit may take away, and "listens" if it does.
holdings() {
  properties=$(systemctl "$1" show -- "$2") || return
  [ "$(property RuntimeDirectoryPreserve)" = yes ] || property RuntimeDirectory | tr ' ' '\n' | sed -n 's/^./directory &/p'
  property PIDFile | sed -n 's/^./file &/p'
  # A command with a variable, such as MAINPID, differs from unit to unit.
  { property ExecStop; property ExecStopPost; } | sed -n '/[$]/d; s/.* argv\[]=\(.*\) ; ignore_errors=.*/\1/p' | while IFS= read -r command; do
    printf 'command %s in %s\n' "$command" "$(property WorkingDirectory)"
  done
  group=$(property ControlGroup)
  [ -z "$group" ] || cat "/sys/fs/cgroup$group/cgroup.procs" "/sys/fs/cgroup/systemd$group/cgroup.procs" | while read -r process; do
    ls -l "/proc/$process/fd"
  done | cat - /proc/net/tcp /proc/net/tcp6 /proc/net/unix | awk '
    $NF ~ /^socket:/ { gsub(/[^0-9]/, "", $NF); own[$NF] = 1; next }
    $4 == "0A" && $10 in own { print "listens" }
    $4 == "00010000" && $7 in own { print "listens"; print "socket " $8 }'
} 2>/dev/null

property() { printf '%s\n' "$properties" | sed -n "s/^$1=//p"; }
