- name: look for parts of the cluster
  command:
    argv: [sh, -c, 'for path; do [ ! -e "$path" ] || echo "$path"; done', sh,
      /etc/plumb-cluster, /etc/etcd, /etc/mesos, /etc/http-proxy, /etc/docker/plumb-swarm, /etc/systemd/system/zookeeper.service]
  register: firewall_parts
  changed_when: false
  check_mode: false
  when: bool(firewall_http_only) && firewall_admit_cluster?string == "auto" && cluster_hosts?seq_contains(inventory_hostname)

- name: find who has set the policies
  command:
    argv: [sh, -s, "${firewall_policy_note}", '${(firewall_ipv6??)?then("ipv6", "")}']
    stdin: ${file("policy-owners")}
  register: firewall_found
  changed_when: false
  check_mode: false
