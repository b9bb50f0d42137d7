cluster_ports_of:
  # Docker uses its ports for overlay networks, also with a cluster store.
  all:
    tcp: ["${cluster_fixed_ports.gossip}", "${notebook_sync_port}"]
    udp: ["${cluster_fixed_ports.vxlan}", "${cluster_fixed_ports.gossip}"]
  swarm:
    tcp: ["${cluster_fixed_ports.swarm}"]
  mesos:
    tcp: ["${etcd_client_port}", "${etcd_peer_port}", "${zookeeper_client_port}", "${zookeeper_peer_port}", "${zookeeper_election_port}",
      "${mesos_master_port}", "${mesos_agent_port}"]
    # Each executor listens on a port of the kernel's range for outgoing connections.
    random: ["32768:60999"]
  calico:
    tcp: ["${cluster_fixed_ports.bgp}"]
  weave:
    tcp: ["${cluster_fixed_ports.weave}"]
    udp: ["${cluster_fixed_ports.weave}", "${cluster_fixed_ports.weave_datapath}"]
cluster_ports_used: ${(["all", stack] + (stack == "mesos")?then([network_provider], []))?map(part -> cluster_ports_of[part]!{"tcp":[]})}
# Docker's API gives root without a credential. The role does not use it over TCP, but somebody may turn it on, on any port.
cluster_ports_api: >-
  ${["2375:2376"] + difference(flatten(cluster_hosts?map(host -> (hostvars[host].cluster_ports_of_docker.stdout_lines)![])), ["2375", "2376"])?sort}

cluster_ports_hosts: ${cluster_hosts?map(host -> cluster_addresses[host])}
cluster_ports_sources: ${unique(cluster_ports_hosts + cluster_trusted)}
cluster_ports_ipv4: ${cluster_ports_sources?filter(source -> !source?contains(":"))?map(source -> {"source":source, "jump":"RETURN"})}
cluster_ports_ipv6: ${cluster_ports_sources?filter(source -> source?contains(":"))?map(source -> {"source":source, "jump":"RETURN"})}

# Answers to a host's own connections arrive on random ports, and sshd or the proxy may have been moved to one.
cluster_ports_open: >-
  ${[{"in_interface": "lo", "jump": "RETURN"}]
  + cluster_random_ports?has_content?then(
  [{"protocol": "tcp", "destination_ports": unique(["" + (ansible_port!22), "" + http_proxy_port]), "jump": "RETURN"}], [])}
cluster_ports_closed: >-
  ${[{"protocol": "tcp", "destination_ports": cluster_tcp_ports, "jump": "DROP"}]
  + cluster_ports_api?map(port -> {"protocol": "tcp", "destination_port": port, "jump": "DROP"})
  + cluster_random_ports?map(range -> {"protocol": "tcp", "destination_port": range, "syn": "match", "jump": "DROP"})
  + cluster_udp_ports?map(port -> {"protocol": "udp", "destination_port": port, "jump": "DROP"})}

cluster_ports_chains:
  - {chain: INPUT, name: cluster, ip_version: ipv4}
  - {chain: INPUT, name: cluster, ip_version: ipv6}
  - {chain: FORWARD, name: containers, ip_version: ipv4}

cluster_ports_pools: ${(stack == "swarm")?then([], [container_cidr] + calico_pools?map(pool -> pool.cidr))}
cluster_ports_between_pools: >-
  ${product(cluster_ports_pools, cluster_ports_pools)?filter(pair -> pair[0] != pair[1])
  ?map(pair -> {"source": pair[0], "destination": pair[1], "jump": "RETURN"})}
