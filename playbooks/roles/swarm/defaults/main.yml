# Defaults for the stack "swarm". Override them in the inventory or with -e.

# The managers; the other hosts of the group docker are workers. Three managers survive the loss of one, five that of two.
# Default: the group swarm_manager, else the docker hosts of mesos_master, else the first three docker hosts.
swarm_managers: >-
  ${[groups.swarm_manager![], groups.mesos_master![], groups.docker?sort[0..*3]]
    ?map(hosts -> hosts?filter(host -> groups.docker?seq_contains(host))?sequence)?filter(hosts -> hosts?has_content)?first}

# The address at which the other hosts reach this one.
swarm_address: ${cluster_own_address}

# absent takes a host out of the swarm; afterwards remove it from the inventory.
swarm_state: present
# drain moves the notebook away from a host, for maintenance; pause gives it no new task. Set it for the host in the inventory.
# keep leaves it to "docker node update", and warns of a node that is not active.
swarm_availability: keep
# Whether to remove nodes that are down and no longer in the group docker.
swarm_prune: false
# After the loss of the quorum, for one run: the manager whose data continues the swarm.
swarm_recover_from: ''

# The overlay network of the notebook.
swarm_network: plumb
swarm_subnet: ${container_cidr}
# The range from which a new swarm takes its ingress network, and each further network without a subnet. Empty: docker's 10.0.0.0/8.
swarm_address_pool: ''

# The hosts that may run the notebook; all if it is empty.
swarm_jupyter_hosts: ${(groups.mesos_agent![])?has_content?then(jupyter_hosts![], [])}
swarm_jupyter_limits: >-
  ${{"memory": cluster_notebook_memory + "M"} + (jupyter_cpus?number gt 0)?then({"cpus": jupyter_cpus?number}, {})}
# How long an apply waits for the notebook's container.
swarm_timeout: 3m

# A host cannot reach an overlay network, so a container relays this port of 127.0.0.1 to the notebook for the proxy.
swarm_relay_port: 8889
swarm_relay_image: plumb-relay:latest
swarm_relay_unit_file: /etc/systemd/system/jupyter-relay.service
