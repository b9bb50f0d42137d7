# Defaults for Weave. Override them in the inventory or with -e.

# The program downloads its images itself. For hosts without access to a registry: the names of the images (weaveworks/weave:1.9.8,
# weaveworks/weaveexec:1.9.8, weaveworks/plugin:1.9.8 and weaveworks/weavedb:latest), and the path on the host of an archive of all of
# them, made by `docker save`. Weave 2.8.1 has no image weaveworks/plugin.
weave_images: []
weave_archive: ''

# The name of the router.
weave_nickname: ${inventory_hostname}

# The peers of each router: mesh (all with all), star (all with the first host), line (each with the next), or a list of addresses
# for each host. Only in a mesh do routers discover further peers.
weave_topology: mesh

# The password that routers need to connect; it also encrypts packets. Keep it in a vault.
weave_password: ''

# Networks in which packets are not encrypted.
weave_trusted_subnets: []

# How long to wait until the routers agree on addresses, in seconds.
weave_patience: 60

# Addresses that containers request by themselves. When the host whose router owns one is lost, apply gives its part of the range to
# another router. A host counts as lost when it answers on none of weave_alive_ports: those of Weave and SSH.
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
