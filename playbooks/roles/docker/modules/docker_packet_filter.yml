doc: Keeps IPv4 forwarding on, and restarts a dockerd whose own bridge or packet filter rules are gone. It makes them only when it starts.
args:
  config_file: {type: path, doc: The settings of dockerd., example: /etc/docker/daemon.json}
vars:
  list: |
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
  forwards: |
    pid=$(systemctl show --property=MainPID --value docker.service) || exit
    [ "$pid" = 0 ] || grep -qsaE 'ip-forward[": =]+false' "$1" "/proc/$pid/cmdline" || cat /proc/sys/net/ipv4/ip_forward
probes:
  forwarding: {command: [sh, -c, "${forwards}", sh, "${config_file}"], missing: '1'}
  missing: {command: [sh, -c, "${list}", sh, "${config_file}"]}
properties:
  ip_forward:
    now: forwarding
    wanted: '"1"'
    steps: [{run: [sh, -c, 'echo 1 >/proc/sys/net/ipv4/ip_forward']}]
  rules:
    when: missing?has_content
    now: '"missing for " + missing?replace("\n", ", ")'
    wanted: '"written by a restart of dockerd, which ends its containers"'
    steps:
      - run: [systemctl, reset-failed, docker.service]
      - run: [systemctl, restart, docker.service]
footprint:
  - {resource: forwarding, name: IPv4}
