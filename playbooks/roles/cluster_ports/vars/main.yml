cluster_ports_hosts: >-
  ${unique((groups.etcd![]) + (groups.docker![]) + (groups.zookeeper![]) + (groups.mesos_master![]) + (groups.mesos_agent![])
  + (groups.mesos_framework![]) + (groups.proxy![]))?sort?map(host -> hostvars[host].cluster_address!hostvars[host].ansible_host)}
cluster_ports_sources: ${unique(cluster_ports_hosts + cluster_trusted)}
cluster_ports_ipv4: ${cluster_ports_sources?filter(source -> !source?contains(":"))?map(source -> {"source":source, "jump":"RETURN"})}
cluster_ports_ipv6: ${cluster_ports_sources?filter(source -> source?contains(":"))?map(source -> {"source":source, "jump":"RETURN"})}

# Answers to a host's own connections arrive on random ports, and sshd or the proxy may have been moved to one.
cluster_ports_open: >-
  ${[{"in_interface": "lo", "jump": "RETURN"}]
  + cluster_random_ports?has_content?then(
  [{"protocol": "tcp", "destination_ports": unique(["" + (ansible_port!22), "" + (http_proxy_port!8888)]), "jump": "RETURN"}], [])}
cluster_ports_closed: >-
  ${[{"protocol": "tcp", "destination_ports": cluster_tcp_ports, "jump": "DROP"}]
  + cluster_random_ports?map(range -> {"protocol": "tcp", "destination_port": range, "syn": "match", "jump": "DROP"})
  + cluster_udp_ports?map(port -> {"protocol": "udp", "destination_port": port, "jump": "DROP"})}

cluster_ports_chains:
  - {chain: INPUT, name: cluster, ip_version: ipv4}
  - {chain: INPUT, name: cluster, ip_version: ipv6}
  - {chain: FORWARD, name: containers, ip_version: ipv4}
