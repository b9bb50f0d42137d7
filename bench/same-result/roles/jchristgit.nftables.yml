- hosts: all
  become: true
  vars:
    nftables_configuration: |
      flush ruleset
      table inet firewall {
        chain input {
          type filter hook input priority 0; policy drop
          ct state established,related accept
          iifname {{ ansible_default_ipv4.interface }} tcp dport 22 accept
        }
      }
  roles:
    - jchristgit.nftables
