- name: stop the relay
  service: {name: jupyter-relay, state: stopped}
  when: group_names?seq_contains("proxy")

- name: remove the services on the overlay network
  docker_swarm_service: {name: "${item}", state: absent}
  loop: ${["jupyter"] + cluster_ssh_containers?map(ssh -> ssh.name)}

# A check would find it in use. The containers of a removed service end a few seconds later.
- when: "!ansible_check_mode"
  block:
    - name: wait until their containers have ended
      command: docker ps --quiet --filter name=^(jupyter|ssh-) --filter network=${quote(swarm_network)}
      register: swarm_left
      until: "!swarm_left.stdout?has_content"
      retries: 30
      delay: 2
      changed_when: false

    - name: remove the overlay network
      docker_network: {name: "${swarm_network}", state: absent}
      register: swarm_network_removal
      until: "!swarm_network_removal.failed"
      retries: 10
      delay: 3
