# title: device

# include host/files/exists.sh
exists "$1" || exit 0
device=$(readlink -f -- "$1") || exit 3
# LVM can prefer a link to the device's own name, such as /dev/xvdf to /dev/nvme1n1. Another probe reports a failure of pvs.
for volume in $(pvs --noheadings -o pv_name 2>/dev/null); do
  [ "$(readlink -f -- "$volume")" != "$device" ] || { device=$volume; break; }
done
case $device in /dev/dm-*) device=/dev/mapper/$(cat "/sys/block/${device#/dev/}/dm/name") || exit 3 ;; esac
printf '%s\n' "$device"
signatures=$(blkid -p -o export -- "$1")
case $? in
  0) printf '%s\n' "$signatures" | sed -n 's/^TYPE=//p;s/^PTTYPE=.*/partitions/p' | head -n 1 ;;
  2) head -c 1 -- "$1" >/dev/null ;;
  *) exit 3 ;;
esac
