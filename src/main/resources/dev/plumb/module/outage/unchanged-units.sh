# Defines "without_unchanged". Describing a unit takes far longer than listing it.
# PLUMB_RECENT turns it on. PLUMB_DESCRIBED names units that are described in any case.

# Prints the units about which the list says too little. Fails if it cannot tell.
notable() {
  printf '%s\n' "$PLUMB_DESCRIBED"
  if [ -n "$since" ]; then
    # A reload leaves no other trace.
    [ -S /run/systemd/journal/socket ] || return
    logged=$(journalctl --quiet --since "@$since" --output=export --output-fields=UNIT _PID=1) || return
    printf '%s\n' "$logged" | sed -n 's/^UNIT=//p'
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
without_unchanged() {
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
}
