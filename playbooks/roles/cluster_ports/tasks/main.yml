- name: find the ports of docker's API
  command:
    argv: [sh, -s, "${docker_daemon_file}"]
    stdin: ${file("docker-api")}
  register: cluster_ports_of_docker
  changed_when: false
  check_mode: false

- name: install iptables
  apt:
    name: iptables
    update_cache: true
    install_recommends: false

# In the table mangle, which sees a packet first: docker and Calico put rules that accept packets at the head of the table filter.
# Protocol 4 is Calico's tunnel.
- name: close the ports for IPv4
  iptables_chain:
    table: mangle
    chain: INPUT
    name: cluster
    backend: nft
    rules: >-
      ${cluster_ports_open + cluster_ports_ipv4 + cluster_ports_closed
      + (calico_ipip != "never")?then([{"protocol": "4", "jump": "DROP"}], [])}

# ZooKeeper and BIRD listen on all addresses.
- name: close the ports for IPv6
  iptables_chain:
    table: mangle
    chain: INPUT
    name: cluster
    backend: nft
    ip_version: ipv6
    rules: ${cluster_ports_open + cluster_ports_ipv6 + cluster_ports_closed}

# Packets of a container leave its host with the host's address, which the other hosts trust. And a host routes packets of its
# neighbours to the containers, one of which may publish docker's API.
- name: close the ways from and to containers
  iptables_chain:
    table: mangle
    chain: FORWARD
    name: containers
    backend: nft
    rules: >-
      ${cluster_ports_ipv4
      + cluster_ports_hosts?filter(host -> !host?contains(":"))?map(host ->
      {"destination": host, "protocol": "tcp", "destination_ports": cluster_tcp_ports + cluster_random_ports, "syn": "match", "jump": "DROP"})
      + product(cluster_ports_hosts?filter(host -> !host?contains(":")), cluster_ports_api)?map(pair ->
      {"destination": pair[0], "protocol": "tcp", "destination_port": pair[1], "jump": "DROP"})
      + cluster_ports_api?map(port -> {"protocol": "tcp", "ctstate": ["DNAT"], "ctorigdstport": port, "jump": "DROP"})
      + cluster_ports_between_pools
      + cluster_ports_pools?map(pool -> {"source": "!" + pool, "destination": pool, "ctstate": ["NEW"], "jump": "DROP"})}

- name: look for rules that cut off a port
  blocking_rules:
    host: ${inventory_hostname}
    ports: ${cluster_tcp_ports + (group_names?seq_contains("proxy") && bool(http_proxy_public))?then(["" + http_proxy_port], [])}
