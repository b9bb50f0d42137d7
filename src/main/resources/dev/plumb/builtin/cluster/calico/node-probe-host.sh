# title: inspect calico/node
# A socket's file may outlive its server: only the kernel knows whether a process listens.

# include process-stays.sh
! test -x "$1" || echo calicoctl yes
echo "hostname $(uname -n)"
echo "now $(date +%s)"
for plugin in calico calico-ipam; do
  socket=/run/docker/plugins/$plugin.sock
  if test -S "$socket" && grep -q " $socket\$" /proc/net/unix; then echo "socket $plugin"; fi
done
cat /proc/[0-9]*/comm 2>/dev/null | grep -xE 'bird|calico-bgp-daem' | sort -u | sed 's/^/process /'
! stays calico-felix || echo process calico-felix
# A mount keeps the file that was replaced on the host.
if test -n "$ETCD_CA_CERT_FILE$ETCD_CERT_FILE"; then
  for pair in "ca_cert.crt:$ETCD_CA_CERT_FILE" "cert.crt:$ETCD_CERT_FILE" "key.pem:$ETCD_KEY_FILE"; do
    cmp -s "${process%/comm}/root/etc/calico/certs/${pair%%:*}" "${pair#*:}"
    test $? != 1 || echo "replaced ${pair#*:}"
  done
fi
filter=$(cat /proc/sys/net/ipv4/conf/all/rp_filter)
if test "$3" = PRESENT && test "${filter:-0}" -gt 1; then
  echo "rp_filter $filter"
  for scope in "--node=${4:-$(uname -n)}" ''; do
    ignore=$("$1" config get IgnoreLooseRPF --raw=felix "--config=$2" ${scope:+"$scope"}) || break
    test "$ignore" = '(unset)' || { echo "ignore_loose $ignore"; break; }
  done
fi
if test -e "$2"; then echo config; cat "$2"; fi
