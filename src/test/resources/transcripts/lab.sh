# shellcheck shell=bash
# Removes what the case before has left on a lab host, and defines functions for the unit "till".

unit=/etc/systemd/system/till.service
systemctl stop 'till*' 2>/dev/null
systemctl reset-failed
find /mnt -xdev -mindepth 1 -delete
rm -rf /var/lib/plumb /{etc,run}/systemd/system/till*
mkdir /var/lib/plumb

unit() { printf '%s\n' '[Service]' WorkingDirectory=/mnt "$@" >$unit && systemctl daemon-reload; }
property() { systemctl show --value -p "$1" till; }

# Sets "$since" to a second in which nothing has started yet.
next_second() {
  sleep 1
  export since=$EPOCHSECONDS
}
