- hosts: node0
  tasks:
    - tags: prepare
      apt: {name: [ufw], install_recommends: false, update_cache: true, cache_valid_time: 3600}
    - tags: create
      block:
        - ufw: {rule: allow, name: OpenSSH}
        - ufw: {rule: deny, port: '8000:8010', proto: udp, from_ip: 192.0.2.0/24, comment: the lab}
        - ufw: {default: reject, direction: incoming}
        - ufw: {rule: allow, route: true, from_ip: 192.0.2.0/24}
        - ufw: {logging: 'off'}
        - ufw: {state: enabled}
    - tags: created
      name: a rule that blocks SSH is reverted
      ufw: {rule: reject, name: OpenSSH}
      ignore_errors: true
    - tags: created
      shell: |
        set -ex
        ufw status verbose | grep 'reject (incoming)'
        iptables -S | grep 8000:8010
    - tags: remove
      block:
        - ufw: {rule: deny, port: '8000:8010', proto: udp, from_ip: 192.0.2.0/24, delete: true}
        - ufw: {rule: allow, route: true, from_ip: 192.0.2.0/24, delete: true}
        - ufw: {state: disabled}
    - tags: clean
      shell: |
        ufw disable
        apt-get -qq purge ufw
