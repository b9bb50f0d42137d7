doc: Keeps IPv4 forwarding on, and restarts a dockerd whose own bridge or packet filter rules are gone. It makes them only when it starts.
args:
  config_file: {type: path, doc: The settings of dockerd., example: /etc/docker/daemon.json}
probes:
  forwarding: {script: [docker_packet_filter-forwards.sh, "${config_file}"], missing: '1'}
  missing: {script: [docker_packet_filter-missing.sh, "${config_file}"]}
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
  - {resource: running containers, state: affected}
