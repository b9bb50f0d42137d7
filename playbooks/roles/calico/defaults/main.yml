# Defaults for Calico. Override them in the inventory or with -e.

# The image of calico/node. For hosts without access to a registry: the path on the host of an archive made by `docker save`.
calico_node_image: quay.io/calico/node:v1.1.3
calico_node_archive: ''

# The node's name, and the address at which other nodes reach it.
calico_name: ${inventory_hostname}
calico_address: ${cluster_own_address}
# More options of `calicoctl node run`, as arguments of the module calico_node: {as: "64513", log_dir: /srv/log/calico}.
calico_node_options: {}

# Calico's datastore. Each host uses its own etcd member; with etcd_tls, the certificates that the role etcd puts on the host.
# A host without a member uses all members.
calico_etcd_endpoints: >-
  ${cluster_remote_etcd?has_content?then(cluster_remote_etcd, [calico_address + ":" + etcd_client_port])
  ?map(member -> bool(etcd_tls)?then("https://", "http://") + member)}

# Whether the routers between the hosts have routes to the containers' addresses, so that no tunnel is needed.
calico_routed: false
calico_detection: >-
  ${(calico_ipip == "cross-subnet" && calico_others?has_content)?then(
  "can-reach=" + calico_other_addresses?first, "first-found")}
calico_others: ${groups.docker?sort?filter(host -> host != inventory_hostname)}
calico_other_addresses: ${calico_others?map(host -> cluster_addresses[host])}

# Whether Felix sends usage reports to Project Calico.
calico_usage_reporting: false

# The rules for packets to and from containers, as `calicoctl get profile -o yaml` shows them. Traffic that no rule allows is dropped, also
# packets from the hosts: the proxies reach the notebook only if a rule allows it.
calico_ingress: [{action: allow}]
calico_egress: [{action: allow}]

# Whether traffic that leaves the pools gets the address of the host (NAT).
calico_nat_outgoing: true

# How long to wait for a healthy node, in seconds.
calico_patience: 60

# Addresses that containers request by themselves. When such a container's host is lost, apply releases its address, so that another
# host can start the container. A host counts as lost when it answers on none of calico_alive_ports: those of BGP and SSH.
calico_alive_ports: ${[cluster_fixed_ports.bgp, 22] + groups.docker?map(host -> hostvars[host].ansible_port!22)?filter(port -> port?string != "22")}
calico_fixed_addresses: >-
  ${[jupyter_address!""]?filter(address -> address?has_content) + bool(ssh_containers)?then(cluster_ssh_containers?map(ssh -> ssh.ip), [])}
