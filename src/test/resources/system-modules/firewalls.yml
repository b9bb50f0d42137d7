- hosts: node0
  gather_facts: false
  tasks:
    - apt: {name: [iptables, ufw], install_recommends: false, update_cache: true}
    - name: iptables-save prints these ports differently
      iptables: {chain: FORWARD, protocol: tcp, source_port: "${item[0]}", jump: ACCEPT, state: "${item[1]}"}
      loop: [["0:65535", present], ["80:80", present], ["0:65535", absent], ["80:80", absent]]
    - iptables_chain: {chain: FORWARD, name: shared, persist: false, rules: [{protocol: udp, source_port: "0:65535", jump: ACCEPT}]}
    - name: one name cannot serve two chains
      iptables_chain: {chain: OUTPUT, name: shared, persist: false, rules: [{jump: ACCEPT}]}
      register: second
      ignore_errors: true
    - assert: {that: [second.failed]}
    - iptables_chain: {chain: FORWARD, name: shared, persist: false, state: absent}
    - ufw: {rule: allow, port: "${item}", protocol: tcp, insert: 1, comment: ""}
      loop: [80, 443, 443]
    - ufw: {rule: allow, route: true, interface_in: eth0, interface_out: eth1}
    - shell: grep -m 1 '^### tuple' /etc/ufw/user.rules | grep 443
    - ufw: {state: reset}
