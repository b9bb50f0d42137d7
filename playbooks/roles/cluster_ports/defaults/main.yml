# Variables of the role cluster_ports, which runs with cluster_firewall: true. Override them in the inventory or with -e.

# Further addresses or networks that can reach the closed ports and the containers: administrators, monitoring, a container that uses etcd.
cluster_trusted: []

# The closed ports; vars/main.yml has the table.
cluster_tcp_ports: ${flatten(cluster_ports_used?map(part -> part.tcp))?map(port -> "" + port)}
cluster_udp_ports: ${flatten(cluster_ports_used?map(part -> part.udp![]))?map(port -> "" + port)}
cluster_random_ports: ${flatten(cluster_ports_used?map(part -> part.random![]))}
