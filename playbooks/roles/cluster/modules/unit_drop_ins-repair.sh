#!/bin/sh
# usage: SERVICE PACKAGED FINDING...    lines of unit_drop_ins.sh; PACKAGED is "packaged" or empty
# Turns the lines with the flags into comments. It restarts nothing: the daemon's own task does that, one host at a time.
set -e
unit=$1.service packaged=$2
shift 2
for finding; do
  file=${finding%% *}
  export name="${finding##* }"
  case $finding in
    'the process has other '*) ;;
    'the process has '*)
      systemctl unset-environment "$name"
      if systemctl show-environment | grep -q "^$name="; then
        echo "systemd gives $name to all services. Remove it from DefaultEnvironment in /etc/systemd/system.conf or system.conf.d, and run: systemctl daemon-reexec" >&2
        exit 1
      fi ;;
    "/etc/systemd/system/$unit "*) [ ! -e "$file" ] || mv -- "$file" "$file.removed-$(date +%Y%m%dT%H%M%S)" ;;
    *)
      file=$(readlink -f -- "$file")
      cp -p -- "$file" "$file.plumb-new"
      awk '
        { lines[++count] = $0; entry = entry " " $0 }
        /\\[ \t\r]*$/ && !/^[ \t]*[#;]/ { next }
        { flush() }
        END { flush() }
        function flush(i, is_flag) {
          is_flag = entry ~ "^[ \t]*" ENVIRON["name"] "[ \t]*=" || entry ~ "^[ \t]*Environment[ \t]*=(.*[ \t\"\047])?" ENVIRON["name"] "="
          for (i = 1; i <= count; i++) print (is_flag ? "# Disabled by plumb: " : "") lines[i]
          count = 0; entry = ""
        }' "$file" >"$file.plumb-new"
      mv -- "$file.plumb-new" "$file" ;;
  esac
done
if [ -z "$packaged" ]; then
  # A unit that is newer than its process and lacks its digest causes a restart. For etcd, the last file does.
  touch "/etc/systemd/system/$unit"
  rm -f "/run/$unit.sha256"
  systemctl show --property=MainPID --value -- "$unit" >"/run/$unit.outdated"
fi
systemctl daemon-reload
