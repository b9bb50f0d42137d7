# weaveworks/weave, weaveexec and plugin, with the version, and weaveworks/weavedb:latest. Weave 2.8.1 has no plugin.
weave_images: []
weave_archive: ''
weave_nickname: ${inventory_hostname}
weave_topology: mesh
weave_password: ''
weave_trusted_subnets: []
weave_patience: 60
weave_alive_ports: ${[cluster_fixed_ports.weave, 22] + groups.docker?map(host -> hostvars[host].ansible_port!22)}
weave_fixed_addresses: >-
  ${[jupyter_address!""]?filter(address -> address?has_content) + bool(ssh_containers)?then(cluster_ssh_containers?map(ssh -> ssh.ip), [])}
weave_hosts: ${groups.docker?sort}
weave_neighbours: >-
  ${(weave_topology == "star")?then((inventory_hostname == weave_hosts[0])?then([], [weave_hosts[0]]),
  (weave_topology == "line")?then((weave_hosts?seq_index_of(inventory_hostname) == 0)?then([],
  [weave_hosts[[weave_hosts?seq_index_of(inventory_hostname) - 1, 0]?max]]),
  weave_hosts?filter(host -> host != inventory_hostname)))}
weave_peers: >-
  ${weave_topology?is_string?then(weave_neighbours?map(host -> cluster_addresses[host]),
  weave_topology[inventory_hostname]![])}
