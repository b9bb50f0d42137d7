- name: look for parts of the cluster
  command:
    argv: [sh, -c, 'for path; do [ ! -e "$path" ] || echo "$path"; done', sh,
      /etc/plumb-cluster, /etc/etcd, /etc/mesos, /etc/http-proxy, /etc/docker/plumb-swarm, /etc/systemd/system/zookeeper.service]
  register: firewall_parts
  changed_when: false
  check_mode: false
  when: bool(firewall_http_only) && firewall_admit_cluster?string == "auto" && cluster_hosts?seq_contains(inventory_hostname)

# In a separate chain that precedes all other rules; the rules of docker, Calico and Weave are not touched.
- name: configure the rules for incoming packets
  iptables_chain:
    chain: INPUT
    policy: "${bool(firewall_http_only)?then('DROP', 'ACCEPT')}"
    persist: "${firewall_persist}"
    rules: >-
      ${firewall_refuse?map(from -> {"source": from, "jump": "REJECT"})
      + firewall_drop_macs?map(from -> {"mac_source": from, "jump": "DROP"})
      + firewall_no_ping?map(from ->
      {"source": from, "protocol": "icmp", "icmp_type": "echo-request", "jump": "DROP"})
      + firewall_rules
      + bool(firewall_http_only)?then([
      {"in_interface": "lo", "jump": "ACCEPT"},
      {"ctstate": ["ESTABLISHED", "RELATED"], "jump": "ACCEPT"},
      {"protocol": "tcp", "destination_ports": firewall_http_ports, "jump": "ACCEPT"}]
      + firewall_managed_from?map(from ->
      {"source": from, "protocol": "tcp", "destination_port": firewall_ssh_port, "jump": "ACCEPT"})
      + firewall_admits_cluster?then(firewall_cluster_rules, []), [])}
