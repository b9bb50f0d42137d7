#!/bin/sh
# usage: CONFIG_FILE    Prints a line for each part that is missing.
pid=$(systemctl show --property=MainPID --value docker.service) || exit
[ "$pid" != 0 ] || exit 0
# These settings change which rules it writes.
! grep -qsaE '(iptables|ip-masq)[": =]+false|"bridge"|--bridge|firewall-backend|host-ipv4' "$1" "/proc/$pid/cmdline" || exit 0
rules=$(iptables -w -t nat -S && iptables -w -S) || exit
has() { printf '%s\n' "$rules" | grep -qE -- "$1"; }
[ -e /sys/class/net/docker0 ] || echo 'the bridge docker0'
has '^-A PREROUTING .*-j DOCKER$' || echo PREROUTING
subnets=$(ip -4 route show dev docker0 proto kernel 2>/dev/null | cut -d ' ' -f 1 | paste -sd '|')
has "^-A POSTROUTING -s ($subnets) ! -o docker0 -j MASQUERADE" || echo 'POSTROUTING from the address of docker0'
has '^-A FORWARD (-i docker0 ! -o docker0 -j ACCEPT|-j DOCKER-FORWARD)' || echo FORWARD
has '^-A (FORWARD|DOCKER-BRIDGE) .*-j DOCKER$|^-A DOCKER-FORWARD .*-j DOCKER-BRIDGE$' || echo 'published ports'
has '^-A (FORWARD|DOCKER-CT|DOCKER-FORWARD) .*RELATED,ESTABLISHED' || echo replies
