- name: form the swarm
  docker_swarm:
    state: ${swarm_state}
    role: ${swarm_managers?seq_contains(inventory_hostname)?then("manager", "worker")}
    advertise_addr: ${swarm_address}
    listen_addr: ${swarm_address}:${cluster_fixed_ports.swarm}
    default_addr_pool: ${swarm_address_pool?has_content?then([swarm_address_pool], [])}
    members: ${groups.docker}
    prune: ${swarm_prune}
    recover_from: ${swarm_recover_from?has_content?then(swarm_recover_from, omit)}
  register: swarm_formed

# The recovered swarm announces the addresses of its tasks again, but not those of other containers.
- name: restart the relay after a recovery
  service:
    name: jupyter-relay
    state: restarted
    must_exist: false
  when: swarm_recover_from?has_content && swarm_formed.changed && swarm_state == "present"
