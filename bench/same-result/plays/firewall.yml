- hosts: all
  become: true
  vars:
    firewall_allowed_tcp_ports: ["22", "8080"]
    firewall_allowed_udp_ports: ["53"]
    firewall_forwarded_tcp_ports: [{src: "2222", dest: "22"}]
    firewall_additional_rules: ["iptables -A INPUT -p tcp --dport 4949 -s 192.0.2.7 -j ACCEPT"]
    firewall_log_dropped_packets: false
  roles:
    - geerlingguy.firewall
