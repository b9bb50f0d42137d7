firewall_is_declared: >-
  ${bool(firewall_http_only) || (firewall_refuse + firewall_drop_macs + firewall_no_ping + firewall_rules + firewall_ipv6_rules)?has_content}
firewall_cluster_rules: >-
  ${unique(cluster_hosts?map(host -> cluster_addresses[host]))?filter(address -> address?contains(":") == firewall_is_for_ipv6)
  ?map(address -> {"source": address, "jump": "ACCEPT"})
  + (bool(http_proxy_public) && group_names?seq_contains("proxy"))
  ?then([{"protocol": "tcp", "destination_port": http_proxy_port, "jump": "ACCEPT"}], [])}

# A run can start at a later task.
firewall_findings: ${(firewall_found.stdout_lines)![]}
firewall_versions: ${firewall_findings?seq_contains("ipv6 is missing")?then(["ipv4"], ["ipv4", "ipv6"])}
# Rules that are not saved can look like those of firewall_http_only, so their host needs the note too.
firewall_closed_versions: >-
  ${(bool(firewall_http_only) || !bool(firewall_persist) && (firewall_rules + firewall_ipv6_rules)?has_content)?then(firewall_versions, [])}

# The rest is for the firewall_chain_version of a task.
firewall_is_for_ipv6: ${(firewall_chain_version!"") == "ipv6"}
firewall_source_pattern: ${firewall_is_for_ipv6?then(".*:.*", "[^:]*")}

# A policy of DROP that somebody else has set stays.
firewall_chain_policy: ${bool(firewall_http_only)?then("DROP", firewall_former_policy!omit)}
firewall_former_policy: ${firewall_findings?seq_contains(firewall_chain_version + " set by plumb")?then("ACCEPT", omit)}
firewall_policy_note: ${cluster_filter_marker}.was-closed

firewall_chain_rules: >-
  ${firewall_refuse?filter(from -> from?matches(firewall_source_pattern))?map(from -> {"source": from, "jump": "REJECT"})
  + firewall_drop_macs?map(from -> {"mac_source": from, "jump": "DROP"})
  + firewall_no_ping?filter(from -> from?matches(firewall_source_pattern))?map(from ->
  {"source": from, "protocol": firewall_is_for_ipv6?then("ipv6-icmp", "icmp"), "icmp_type": "echo-request", "jump": "DROP"})
  + firewall_is_for_ipv6?then(firewall_ipv6_rules, firewall_rules)
  + bool(firewall_http_only)?then(firewall_admitting_rules, [])}
firewall_admitting_rules: >-
  ${[{"in_interface": "lo", "jump": "ACCEPT"},
  {"ctstate": ["ESTABLISHED", "RELATED"], "jump": "ACCEPT"},
  {"protocol": "tcp", "destination_ports": firewall_http_ports, "jump": "ACCEPT"}]
  + firewall_managed_from?map(from -> (firewall_is_for_ipv6 && from == "0.0.0.0/0")?then("::/0", from))
  ?filter(from -> from?matches(firewall_source_pattern))
  ?map(from -> {"source": from, "protocol": "tcp", "destination_port": firewall_ssh_port, "jump": "ACCEPT"})
  + cluster_hosts?seq_contains(inventory_hostname)?then(firewall_cluster_rules, [])
  + firewall_is_for_ipv6?then(firewall_discovery_rules, [])}
# Without errors, multicast listeners, the discovery of routers and neighbours (RFC 4890, 4.4.1) and DHCPv6, a host loses its IPv6.
firewall_discovery_rules: >-
  ${[1, 2, 3, 4, 130, 131, 132, 133, 134, 135, 136, 143]?map(type -> {"protocol": "ipv6-icmp", "icmp_type": type?c, "jump": "ACCEPT"})
  + [{"destination": "fe80::/10", "protocol": "udp", "destination_port": 546, "jump": "ACCEPT"}]}
firewall_published_rules: ${from_json(template("published.ftl"))}
