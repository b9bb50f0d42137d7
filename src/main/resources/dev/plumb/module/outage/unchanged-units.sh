# Defines "without_unchanged". Describing a unit takes far longer than listing it.
# PLUMB_RECENT turns it on. PLUMB_DESCRIBED names units that are described in any case.

# Prints the units about which the list says too little, and "UNIT failed" or "UNIT finished" for their last ends. Fails if it cannot tell.
notable() {
  printf '%s\n' "$PLUMB_DESCRIBED"
  if [ -n "$since" ]; then
    # A reload leaves no other trace.
    [ -S /run/systemd/journal/socket ] || return
    logged=$(journalctl --quiet --since "@$since" --output=export --output-fields=UNIT,MESSAGE_ID _PID=1) || return
    # The IDs are those of "failed with result", "deactivated successfully" and "stopped". A program can fail at its stop.
    printf '%s\n\n' "$logged" | awk '/^UNIT=/ { print unit = substr($0, 6) }
      /^MESSAGE_ID=/ { id = substr($0, 12) }
      /./ { next }
      id == "d9b373ed55a64feb8242e02dbe79a49c" { last[unit] = "failed" }
      id == "7ad2d189f7e94e70a38c781354912448" { last[unit] = "finished" }
      id == "9d1aaa27d60140bd96365438aad20286" { delete last[unit] }
      { id = unit = "" }
      END { for (unit in last) if (unit ~ /\.service$/ && unit !~ /@[0-9]+-|^user(-runtime-dir)?@/) print unit, last[unit] }'
    return 0
  fi
  # Only the timer's description tells a daemon from a job.
  timers=$(printf '%s\n' "$list" | sed -n "$running_timers")
  # shellcheck disable=SC2086 # one name on each line
  [ -z "$timers" ] || manager show -p Triggers --value -- $timers || return
  # A task can name a unit by its alias.
  find /etc/systemd/system /lib/systemd/system/ -maxdepth 1 -name '*.service' -type l -printf '%l\n' | sed 's|.*/||'
  set +f
  # shellcheck disable=SC2046 # one path on each line
  grep -ho '[^/]*\.service' /dev/null $(grep -lxE "$reload_daemons" /proc/[0-9]*/comm | sed 's/comm$/cgroup/')
  return 0
}
# Removes from $names the services that have run for more than PLUMB_RECENT seconds, before the first list.
# Adds those that have finished since, which systemd no longer lists, and sets $failures to notes.
without_unchanged() {
  failures=
  { [ -n "$PLUMB_RECENT" ] && [ -z "$uid" ] && [ -w /run/systemd/units ] && kept=$(notable); } || return 0
  # systemd makes such a link when it starts a unit. A host without awk describes all.
  fewer=$({
    printf '%s\n' @kept "$kept" @list "$list" @links
    find /run/systemd/units -name 'invocation:*.service' ! -newermt "@$((${since:-$listed} - PLUMB_RECENT))" -printf '%f\n'
    printf '%s\n' @names "$names"
  } | awk '/^@/ { part = $0; next }
    part == "@kept" { kept[$0] = 1 }
    part == "@list" && $2 == "loaded" && $3 == "active" && $4 == "running" { runs[$1] = 1 }
    part == "@links" { old[$0] = 1 }
    part == "@names" && (kept[$0] || !runs[$0] || !old["invocation:" $0]) { print }') && names=$fewer
  for line in $kept; do
    case $line in
      *' failed') failures="$failures$IFS$line yes" ;;
      *' finished') case "$IFS$names$IFS" in *"$IFS${line% *}$IFS"*) ;; *) names="$names$IFS${line% *}" ;; esac ;;
    esac
  done
}
