calico_node_image: quay.io/calico/node:v1.1.3
calico_node_archive: ''
calico_name: ${inventory_hostname}
calico_address: ${cluster_own_address}
calico_node_options: {}
calico_mesh: true
calico_etcd_endpoints: >-
  ${cluster_remote_etcd?has_content?then(cluster_remote_etcd, [calico_address + ":" + etcd_client_port])
  ?map(member -> bool(etcd_tls)?then("https://", "http://") + member)}
calico_routed: false
calico_detection: >-
  ${(calico_ipip == "cross-subnet" && calico_others?has_content)?then(
  "can-reach=" + calico_other_addresses?first, "first-found")}
calico_others: ${groups.docker?sort?filter(host -> host != inventory_hostname)}
calico_other_addresses: ${calico_others?map(host -> cluster_addresses[host])}
calico_usage_reporting: false

# Traffic that no rule allows is dropped, also that of the proxies to the notebook.
calico_ingress: [{action: allow}]
calico_egress: [{action: allow}]
calico_nat_outgoing: true
calico_patience: 60
calico_alive_ports: ${[cluster_fixed_ports.bgp, 22] + groups.docker?map(host -> hostvars[host].ansible_port!22)?filter(port -> port?string != "22")}
calico_fixed_addresses: >-
  ${[jupyter_address!""]?filter(address -> address?has_content) + bool(ssh_containers)?then(cluster_ssh_containers?map(ssh -> ssh.ip), [])}
