# title: count the datagrams that arrived at ports without a socket
while read -r name _ second _; do
  [ "$name" != Udp: ] || ipv4=$second
done </proc/net/snmp || exit
ipv6=$(sed -n 's/^Udp6NoPorts[[:space:]]*//p' /proc/net/snmp6 2>/dev/null)
echo $((${ipv4:?} + ${ipv6:-0}))
