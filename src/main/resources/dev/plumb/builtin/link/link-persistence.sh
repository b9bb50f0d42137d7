# title: how links are persisted
# Equal for all tasks, so that it is sent once. A line that begins with "=" is the path of the file that follows; no file of plumb has such a line.

if [ "$(systemctl is-active systemd-networkd 2>/dev/null)" = active ]; then echo networkd
elif [ -d /etc/network/interfaces.d ]; then echo ifupdown
else echo unit; fi
systemctl is-enabled plumb-links.service 2>/dev/null || echo none
for f in /sys/class/net/*/ifindex; do
  [ -e "$f" ] && read -r i <"$f" || continue
  n=$(sed -n 's/^NETWORK_FILE=//p' "/run/systemd/netif/links/$i" 2>/dev/null)
  f=${f%/ifindex}
  [ -z "$n" ] || printf '%s %s\n' "${f##*/}" "$n"
done
for f in /etc/systemd/network/30-plumb-* /etc/systemd/network/*.network.d/plumb-*.conf     /etc/network/interfaces.d/plumb-* /etc/plumb/links/*.ip /etc/systemd/system/plumb-links.service; do
  [ -f "$f" ] && printf '=%s\n' "$f" && cat "$f"
done
exit 0
