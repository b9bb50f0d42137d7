# Variables of the role cluster_ports, which runs with cluster_firewall: true. Override them in inventory/group_vars/all.yml or with -e.

# Further addresses or networks that can reach the closed ports and the containers: administrators, monitoring, a container that uses etcd.
cluster_trusted: []

# The closed ports. Docker uses 7946 and 4789 for overlay networks, also with a cluster store. Each executor of Mesos listens on a random
# port of the kernel's range for outgoing connections.
cluster_tcp_ports: >-
  ${((stack!"mesos") == "swarm")?then(["2377", "7946"],
  [etcd_client_port!2379, etcd_peer_port!2380, zookeeper_client_port!2181, zookeeper_peer_port!2888, zookeeper_election_port!3888,
  mesos_master_port!5050, mesos_agent_port!5051, 7946, ((network_provider!"calico") == "weave")?then(6783, 179)]?map(port -> "" + port))}
cluster_random_ports: ${((stack!"mesos") == "swarm")?then([], ["32768:60999"])}
cluster_udp_ports: >-
  ${["4789", "7946"] + ((stack!"mesos") != "swarm" && (network_provider!"calico") == "weave")?then(["6783", "6784"], [])}
