- hosts: node0
  tasks:
    - tags: prepare
      apt: {name: [firewalld], install_recommends: false, update_cache: true, cache_valid_time: 3600}
    - tags: prepare
      shell: |
        set -ex
        rm -f /etc/firewalld/zones/*
        systemctl start firewalld
        firewall-cmd --state
    - tags: create
      block:
        - firewalld: {service: https, state: enabled, permanent: true, immediate: true}
        - firewalld: {port: 8000-8010/udp, state: enabled}
        - firewalld: {source: 192.0.2.0/24, zone: internal, state: enabled, permanent: true}
        - firewalld: {rich_rule: rule family=ipv4 source address=198.51.100.1 drop, state: enabled}
    - tags: created
      shell: |
        set -ex
        firewall-cmd --query-service https
        firewall-cmd --query-port 8000-8010/udp
        grep 192.0.2.0 /etc/firewalld/zones/internal.xml
        firewall-cmd --list-rich-rules | grep 198.51.100.1
    - tags: remove
      block:
        - firewalld: {service: https, state: disabled, permanent: true, immediate: true}
        - firewalld: {port: 8000-8010/udp, state: disabled}
        - firewalld: {source: 192.0.2.0/24, zone: internal, state: disabled, permanent: true}
        - firewalld: {rich_rule: rule family=ipv4 source address=198.51.100.1 drop, state: disabled}
    - tags: clean
      shell: |
        systemctl disable --now firewalld
