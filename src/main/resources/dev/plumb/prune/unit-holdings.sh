# holdings SCOPE UNIT: prints "holds" for each thing that a stop of the unit may take away, "listens" and its "port" if it does,
# and each "number" in its command and environment that may be a port.
holdings() {
  properties=$(systemctl "$1" show -- "$2") || return
  [ "$(property RuntimeDirectoryPreserve)" = yes ] || property RuntimeDirectory | tr ' ' '\n' | sed -n 's/^./holds directory &/p'
  property PIDFile | sed -n 's/^./holds file &/p'
  # A command with a variable, such as MAINPID, differs from unit to unit.
  { property ExecStop; property ExecStopPost; } | sed -n '/[$]/d; s/.* argv\[]=\(.*\) ; ignore_errors=.*/\1/p' | while IFS= read -r command; do
    printf 'holds command %s in %s\n' "$command" "$(property WorkingDirectory)"
  done
  { property ExecStart | sed 's/ ; ignore_errors=.*//'; property Environment; } | tr -cs 'A-Za-z0-9' '\n' | sed -n 's/^[0-9]\{2,5\}$/number &/p'
  group=$(property ControlGroup)
  [ -z "$group" ] || cat "/sys/fs/cgroup$group/cgroup.procs" "/sys/fs/cgroup/systemd$group/cgroup.procs" | while read -r process; do
    ls -l "/proc/$process/fd"
  done | cat - /proc/net/tcp /proc/net/tcp6 /proc/net/unix | awk '
    $NF ~ /^socket:/ { gsub(/[^0-9]/, "", $NF); own[$NF] = 1; next }
    $4 == "0A" && $10 in own {
      port = 0
      for (i = length($2) - 3; i <= length($2); i++) port = 16 * port + index("123456789ABCDEF", substr($2, i, 1))
      print "listens"; print "port " port
    }
    $4 == "00010000" && $7 in own { print "listens"; print "holds socket " $8 }'
} 2>/dev/null

property() { printf '%s\n' "$properties" | sed -n "s/^$1=//p"; }
