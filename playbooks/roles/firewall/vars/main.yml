firewall_admits_cluster: >-
  ${cluster_hosts?seq_contains(inventory_hostname)
  && (firewall_admit_cluster?string == "auto")?then(firewall_parts.stdout?has_content && !firewall_rules?has_content, bool(firewall_admit_cluster))}
firewall_cluster_rules: >-
  ${unique(cluster_hosts?map(host -> cluster_addresses[host]))?filter(address -> !address?contains(":"))
  ?map(address -> {"source": address, "jump": "ACCEPT"})
  + (bool(http_proxy_public) && group_names?seq_contains("proxy"))
  ?then([{"protocol": "tcp", "destination_port": http_proxy_port, "jump": "ACCEPT"}], [])}
