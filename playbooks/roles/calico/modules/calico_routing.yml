doc: Keeps IPv4 forwarding on, and refuses a host whose routes to other nodes cannot carry the packets of containers.
args:
  neighbours:
    type: list
    doc: The addresses of the nodes that must be on the same layer-2 network as the host.
    example: "[192.168.199.109]"
probes:
  docker: {stat: /run/docker.pid}
  forwarding: {file: /proc/sys/net/ipv4/ip_forward}
  # The addresses behind a router. An address without any route is no evidence of one.
  routed:
    command: [sh, -c, 'for to; do case $(ip -4 route get "$to" 2>/dev/null) in *" via "*) printf "%s " "$to" ;; esac; done', sh, "${neighbours}"]
requires:
  - that: "!routed?has_content"
    message: >-
      This host reaches ${routed?trim?replace(" ", ", ")} through a router, but calico_ipip is "never". Without a tunnel, the packets of
      containers arrive only if all hosts are on one layer-2 network. Set "calico_ipip: always", and allow IP protocol 4 between the hosts.
      If your routers have routes to the containers' addresses, set "calico_routed: true" instead.
properties:
  ip_forward:
    # dockerd turns it on when it starts.
    when: docker.exists
    now: forwarding
    wanted: '"1"'
    steps: [{run: [sh, -c, 'echo 1 >/proc/sys/net/ipv4/ip_forward']}]
footprint:
  - {resource: forwarding, name: IPv4}
