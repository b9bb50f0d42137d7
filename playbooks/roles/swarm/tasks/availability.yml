- name: set the availability of the node
  swarm_availability:
    host: ${inventory_hostname}
    availability: ${swarm_node_accepts}
  delegate_to: ${swarm_managers?first}
