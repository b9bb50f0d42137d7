# title: mounts at
# Arguments: the mount point, the desired source, and "bind" for a bind mount.
# Prints the real path, whether the desired source is mounted there, and all mounts.

real=$(readlink -f -- "$1" 2>/dev/null) || real=$1
compare() {
  [ "$2" ] && mounted=$(findmnt --noheadings --nofsroot --output SOURCE --mountpoint "$real" 2>/dev/null) || return 2
  mounted=$(printf '%s\n' "$mounted" | tail -n 1)
  [ "$mounted" != systemd-1 ] || return 2
  if [ "$3" ]; then
    [ -e "$2" ] || return 2
    [ "$2" -ef "$real" ]
    return
  fi
  device=$2
  case $2 in *=*) device=$(PATH=$PATH:/usr/sbin:/sbin findfs "$2" 2>/dev/null) || return 2 ;; //*) return 2 ;; esac
  backing=/sys/block/${mounted#/dev/}/loop/backing_file
  if [ -f "$device" ] && [ -r "$backing" ]; then
    [ "$device" -ef "$(cat "$backing")" ]
    return
  fi
  [ -b "$device" ] && [ -b "$mounted" ] || return 2
  [ "$(stat -L -c %t:%T -- "$device")" != "$(stat -L -c %t:%T -- "$mounted")" ] || return 0
  # A btrfs has several devices, and the kernel names one of them.
  uuid=$(lsblk --nodeps --noheadings --output UUID -- "$device" 2>/dev/null)
  [ "$uuid" ] && [ "$(lsblk --nodeps --noheadings --output FSTYPE,UUID -- "$mounted" | tr -s ' ')" = "btrfs $uuid" ]
}
printf '%s\n' "$real"
compare "$@"
case $? in 0) echo SAME ;; 1) echo OTHER ;; *) echo UNKNOWN ;; esac
cat /proc/self/mounts
