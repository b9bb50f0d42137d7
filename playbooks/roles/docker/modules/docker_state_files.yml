doc: Moves aside files that keep a stopped dockerd from starting, and restarts a containerd that has lost its socket.
probes:
  unreadable: {script: [docker_state_files.sh]}
  socket_lost: {script: [docker_state_files-socket.sh, /run/containerd/containerd.sock], read: status}
properties:
  unusable_files:
    when: unreadable?has_content
    now: unreadable?replace("\n", ", ")
    wanted: '"moved aside"'
    steps: [{run: [sh, -c, 'for file in $1; do mv "$file" "$file.removed-$(date +%Y%m%dT%H%M%S)" || exit; done', sh, "${unreadable}"]}]
  containerd:
    when: socket_lost == 0
    now: '"without its socket"'
    wanted: '"restarted, which can end containers"'
    steps: [{run: [systemctl, restart, containerd.service]}]
footprint:
  - {resource: running containers, state: affected}
