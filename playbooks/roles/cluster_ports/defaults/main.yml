cluster_trusted: []

# vars/main.yml has the table.
cluster_tcp_ports: ${flatten(cluster_ports_used?map(part -> part.tcp))?map(port -> "" + port)}
cluster_udp_ports: ${flatten(cluster_ports_used?map(part -> part.udp![]))?map(port -> "" + port)}
cluster_random_ports: ${flatten(cluster_ports_used?map(part -> part.random![]))}
