# Addresses or networks whose packets are rejected with an answer.
firewall_refuse: []

# MAC addresses whose packets are dropped.
firewall_drop_macs: []

# Addresses or networks whose pings are dropped.
firewall_no_ping: []

# If true, HTTP is open to everybody and SSH to the addresses in firewall_managed_from; all other packets are dropped.
firewall_http_only: false
firewall_http_ports: [80]
firewall_ssh_port: 22
firewall_managed_from: [0.0.0.0/0]
# Whether it also admits the cluster's hosts, and with http_proxy_public the proxy's port. auto does on a host that has a part of the
# cluster, unless firewall_rules has rules; a new project has true.
firewall_admit_cluster: auto

# Custom rules that follow these, with the arguments of module iptables.
firewall_rules: []
# With firewall_ipv6: true, as in a new project, the rules above hold for IPv6 too, but with these in place of firewall_rules.
firewall_ipv6_rules: []

# Whether the rules are restored at boot.
firewall_persist: true
