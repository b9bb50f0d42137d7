# title: state of the service
# Arguments: the names that the unit of a program can have. Prints whether it runs, and with the command line of its package.
# A reload that only sends a signal succeeds with any files, so such a unit does not count as packaged.
for unit; do
  [ "$(systemctl show -p SubState -- "$unit" 2>/dev/null)" = SubState=running ] || continue
  if grep -qsE '^[[:space:]]*(Exec|Environment|(CONFIG|[A-Z_]*OPT(ION)?S)="?[^"])' "/etc/systemd/system/$unit.service" \
    "/etc/systemd/system/$unit.service.d"/*.conf "/etc/default/$unit" "/etc/sysconfig/$unit" ||
    systemctl show -p ExecReload -- "$unit" | head -n 1 | grep -q 'path=[^ ]*/kill '; then
    echo running
  else
    echo running as packaged
  fi
  break
done
