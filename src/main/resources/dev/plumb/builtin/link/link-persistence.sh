# title: how links are persisted
# Equal for all tasks, so that it is sent once. A line that begins with "=" is the path of the file that follows; no file of plumb has such a line.

if [ "$(systemctl is-active systemd-networkd 2>/dev/null)" = active ]; then echo networkd
elif [ -d /etc/network/interfaces.d ]; then echo ifupdown
else echo unit; fi
systemctl is-enabled plumb-links.service 2>/dev/null || echo none
for file in /sys/class/net/*/ifindex; do
  [ -e "$file" ] && read -r index <"$file" || continue
  network_file=$(sed -n 's/^NETWORK_FILE=//p' "/run/systemd/netif/links/$index" 2>/dev/null)
  file=${file%/ifindex}
  [ -z "$network_file" ] || printf '%s %s\n' "${file##*/}" "$network_file"
done
for file in /etc/systemd/network/30-plumb-* /etc/systemd/network/*.network.d/plumb-*.conf     /etc/network/interfaces.d/plumb-* /etc/plumb/links/*.ip /etc/systemd/system/plumb-links.service; do
  [ -f "$file" ] && printf '=%s\n' "$file" && cat "$file"
done
exit 0
