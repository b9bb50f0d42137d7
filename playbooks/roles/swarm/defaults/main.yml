# Three managers survive the loss of one, five that of two.
swarm_managers: >-
  ${[groups.swarm_manager![], groups.mesos_master![], groups.docker?sort[0..*3]]
    ?map(hosts -> hosts?filter(host -> groups.docker?seq_contains(host))?sequence)?filter(hosts -> hosts?has_content)?first}
swarm_address: ${cluster_own_address}
swarm_state: present
swarm_availability: active
swarm_prune: false
swarm_recover_from: ''
swarm_network: plumb
swarm_subnet: ${container_cidr}
swarm_address_pool: ''
swarm_jupyter_hosts: ${(groups.mesos_agent![])?has_content?then(jupyter_hosts![], [])}
swarm_jupyter_limits: >-
  ${{"memory": cluster_notebook_memory + "M"} + (jupyter_cpus?number gt 0)?then({"cpus": jupyter_cpus?number}, {})}
swarm_timeout: 3m

# A host cannot reach an overlay network, so a container relays this port of 127.0.0.1 to the notebook for the proxy.
swarm_relay_port: 8889
swarm_relay_image: plumb-relay:latest
swarm_relay_unit_file: /etc/systemd/system/jupyter-relay.service
