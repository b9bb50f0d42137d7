- hosts: all
  become: true
  vars:
    nftables_tables:
      - name: firewall
        family: inet
        chains:
          - name: input
            base: {type: filter, hook: input, priority: 0, policy: drop}
            rules: [{position: 2, statement: tcp dport 22 accept, comment: SSH}, {position: 1, statement: "ct state established,related accept"}]
  roles:
    - Frzk.nftables
