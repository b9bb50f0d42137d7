- name: restart a containerd that hangs
  answering_daemon: {name: containerd, request: [ctr, --connect-timeout=5m, version], patience: 45}

- name: restart a dockerd that hangs, which ends its containers
  answering_daemon: {name: docker, request: [docker, "--host=unix:///run/docker.sock", ps, --quiet], patience: 45}

# The probes of later tasks would each wait for a hanging dockerd.
- name: note that docker was asked
  set_fact: {docker_asked: true}
  lookahead: false
