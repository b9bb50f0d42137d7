# shellcheck shell=bash
# A provider's network around the lab's hosts; after accept.sh. All of it is in one network namespace, which the hosts cannot see into:
#
#     control machine --- uplink --- provider: router, filter, resolver
#                                     |  public0    198.18.LAB.11 to .13: only SSH and port 8888 come in
#                                     |  private0   10.0.0.1 to .3: only the ports that the manual lists pass
#
# The uplink is on the lab's bridge, so the lab stays closed. A host keeps host0 as a console for `on`: it leads only to the control machine.
# shellcheck disable=SC2154 # accept.sh sets variables

source "$here/../lab/lib/cgroups.sh"
source "$here/../lab/lib/closed.sh"

readonly mirror=mirror.provider.test provider_ca=/usr/local/share/ca-certificates/provider.crt

provider() {
  ip netns exec "plumb-provider-$number" "$@"
}

# The range is reserved for tests of networks, and is not a private one.
public_network() { echo "198.18.$number.0/24"; }
router_address() { echo "198.18.$number.1"; }
public_address() { echo "198.18.$number.$((11 + ${1#node}))"; }
private_address() { echo "10.0.0.$((1 + ${1#node}))"; }

debian_mirror() {
  on node0 'cat /etc/apt/sources.list' | awk '{print $2; exit}'
}

make_provider() (
  set -e
  ip netns add "plumb-provider-$number"
  ip link add "provider$number" up master "$bridge" type veth peer name uplink netns "plumb-provider-$number"
  provider ip -batch - <<COMMANDS
link set lo up
link set uplink up
address add $subnet.2/24 dev uplink
route add default via $gateway
link add public up type bridge
link add private up type bridge
address add $(router_address)/24 dev public
COMMANDS
  provider sysctl -q net.ipv4.ip_forward=1 net.bridge.bridge-nf-call-iptables=1
  provider iptables-restore <<RULES
*nat
-A POSTROUTING -o uplink -j MASQUERADE
COMMIT
*filter
:FORWARD DROP
:public -
:private -
-A FORWARD -o public -j public
-A FORWARD -i private -o private -s 10.0.0.0/24 -d 10.0.0.0/24 -j private
-A FORWARD -i private -o private ! -s 10.0.0.0/24 -j ACCEPT
-A FORWARD -i private -o private ! -d 10.0.0.0/24 -j ACCEPT
-A FORWARD -i public -o uplink -s $(public_network) -j ACCEPT
COMMIT
RULES
  open_public_ports 22,8888
  ip route add "$(public_network)" via "$subnet.2"
  resolve_names
  rm -f "$dir/known_hosts"
)

# No other name resolves, so nothing can fall back on a public registry or index.
resolve_names() {
  local upstream debian
  upstream=$(on node0 'cat /etc/resolv.conf' | awk '$1 == "nameserver" && $2 ~ /^[0-9.]+$/ {print $2; exit}')
  debian=$(debian_mirror | cut -d / -f 3)
  provider dnsmasq --conf-file=/dev/null --pid-file= --no-resolv --no-hosts --bind-interfaces --listen-address="$(router_address)" \
    --host-record="$mirror,$(router_address)" --server="/$debian/$npm_registry/$upstream" --address='/#/'
}

remove_provider() {
  [[ -e /run/netns/plumb-provider-$number ]] || return 0
  ip netns pids "plumb-provider-$number" | xargs --no-run-if-empty kill -KILL
  ip route delete "$(public_network)" via "$subnet.2" 2>/dev/null
  ip link delete "provider$number" 2>/dev/null
  ip netns delete "plumb-provider-$number"
}

# Connects a new host, which also gets the provider's resolver and CA.
rent() {
  local pid link
  for pid in $(cgroup_processes "$1"); do
    ! grep -qs host0: "/proc/$pid/net/dev" || break
  done
  for link in public private; do
    provider ip link add "$link-$1" up master $link type veth peer name ${link}0 netns "$pid" || return
  done
  bridge link set dev "vb-$machine_prefix$1" isolated on || return
  sed -n "s/^$1,[^ ]*/$(public_address "$1")/p" "$known_hosts_file" >>"$dir/known_hosts"
  "$lab" ssh "$1" "set -e
    cat >$provider_ca && update-ca-certificates
    ip address add $(public_address "$1")/24 dev public0 && ip link set public0 up
    ip address add $(private_address "$1")/24 dev private0 && ip link set private0 up
    ip route replace default via $(router_address)
    ip route add $gateway via $(router_address) table 1 && ip rule add from $(public_address "$1") table 1
    echo nameserver $(router_address) >/etc/resolv.conf
    printf '127.0.0.1 localhost\n127.0.1.1 $1\n' >/etc/hosts" <"$cache/ca.crt"
}

open_public_ports() { # TCP
  provider iptables-restore --noflush <<RULES
*filter
:public -
-A public -m conntrack --ctstate ESTABLISHED,RELATED -j ACCEPT
-A public -p tcp -m multiport --dports $1 -j ACCEPT
COMMIT
RULES
}

# As in docs/reference/cluster-reference.md, "Ports".
open_private_ports() {
  provider iptables-restore --noflush <<RULES
*filter
:private -
-A private -p udp -m multiport --dports 4789,7946 -j ACCEPT
-A private -p tcp -m conntrack --ctstate ESTABLISHED -j ACCEPT
-A private -p tcp -m multiport --dports 179,2181,2379,2380,2888,3888,5050,5051,7946,22000,32768:60999 -j ACCEPT
-A private -p icmp -j ACCEPT
COMMIT
RULES
}
