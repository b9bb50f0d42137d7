# Defaults for Calico. Override them in inventory/group_vars/docker.yml or with -e.

# The URL of calicoctl and the SHA-256 digest of the file. Calico publishes no digest for this release: download the file once,
# and take the output of `sha256sum`. That pins the file for all hosts and later runs, but does not prove where it came from.
calicoctl_url: https://github.com/projectcalico/calicoctl/releases/download/v1.1.3/calicoctl
calicoctl_checksum: ''
calicoctl: /usr/local/bin/calicoctl

# The image of calico/node. For hosts without access to a registry: the path on the host of an archive made by `docker save`.
calico_node_image: quay.io/calico/node:v1.1.3
calico_node_archive: ''

# The node's name, and the address at which other nodes reach it.
calico_name: ${inventory_hostname}
calico_address: ${cluster_address!ansible_host}

# Calico's datastore. Each host uses its own etcd member; with etcd_tls, the certificates that the role etcd puts on the host.
calico_etcd_endpoints: ["${bool(etcd_tls!false)?then('https', 'http')}://${calico_address}:${etcd_client_port!2379}"]

# When to tunnel packets to other hosts: never, always, or cross-subnet. Without a tunnel, all hosts must be on one layer-2 network that
# does not check source addresses; most clouds do check them. A tunnel needs the kernel module ipip and IP protocol 4 between the hosts.
# With cross-subnet, each node detects its address and subnet with the method in calico_detection: on the interface that leads to
# another host, or interface=REGEX.
calico_ipip: never
# Whether the routers between the hosts have routes to the containers' addresses, so that no tunnel is needed.
calico_routed: false
calico_detection: >-
  ${(calico_ipip == "cross-subnet" && calico_others?has_content)?then(
  "can-reach=" + calico_other_addresses?first, "first-found")}
calico_others: ${groups.docker?sort?filter(host -> host != inventory_hostname)}
calico_other_addresses: ${calico_others?map(host -> hostvars[host].cluster_address!hostvars[host].ansible_host!host)}

# Whether Felix sends usage reports to Project Calico.
calico_usage_reporting: false

# The rules for packets to and from containers, as `calicoctl get profile -o yaml` shows them. Traffic that no rule allows is dropped, also
# packets from the hosts: the proxies reach the notebook only if a rule allows it.
calico_ingress: [{action: allow}]
calico_egress: [{action: allow}]

# Whether traffic that leaves the pools gets the address of the host (NAT).
calico_nat_outgoing: true
# Whether to remove other pools. A pool in use is never removed.
calico_only_pool: true

# How long to wait for a healthy node, in seconds.
calico_patience: 60

# Addresses that containers request by themselves. When such a container's host is lost, apply releases its address, so that another
# host can start the container. A host counts as lost when it answers on none of calico_alive_ports: those of BGP and SSH.
calico_alive_ports: ${[179, 22] + groups.docker?map(host -> hostvars[host].ansible_port!22)?filter(port -> port?string != "22")}
calico_fixed_addresses: ${[jupyter_address!""]?filter(address -> address?has_content)}
