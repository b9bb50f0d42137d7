- name: check whether the host is a node
  shell: if test -e /etc/docker/plumb-swarm && test -e /var/lib/docker/swarm/docker-state.json && command -v dockerd >/dev/null; then echo node; fi
  register: swarm_look
  changed_when: false
  check_mode: false
