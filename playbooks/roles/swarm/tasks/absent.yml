# Removes what the stack "swarm" sets up. A swarm that the stack did not make is left to the removal of docker.
- name: check for the relay's unit
  stat:
    path: ${swarm_relay_unit_file}
  register: swarm_relay_unit

- name: stop the relay
  service:
    name: jupyter-relay
    state: stopped
    enabled: false
  when: swarm_relay_unit.stat.exists

- name: remove the relay's unit
  file:
    path: ${swarm_relay_unit_file}
    state: absent

- import_tasks: look.yml

# Only a running dockerd removes the links and namespaces of overlay networks.
- when: ((swarm_look.stdout)!"") == "node"
  block:
    - name: run dockerd on the nodes
      service:
        name: docker
        state: started

    - name: dissolve the swarm
      docker_swarm:
        state: absent
        force: true

    - name: remove the gateway bridge
      docker_network:
        name: docker_gwbridge
        state: absent

- name: remove the mark of the stack
  file:
    path: /etc/docker/plumb-swarm
    state: absent
