# `ip netns exec peer` stands for `delegate_to` a secondary.
- name: The primary serves its zones
  hosts: dns_primary
  gather_facts: false
  tasks:
    - name: each zone is loaded
      command: dig +short +time=2 +tries=1 @127.0.0.1 SOA {{ item }}
      register: soa
      changed_when: false
      until: "'hostmaster' in soa.stdout"
      retries: 2
      delay: 1
      loop: [example.com, dyn.example.com]

    - name: a secondary can transfer the main zone
      command: ip netns exec peer dig +time=2 +tries=1 -k /etc/secondary.key @10.66.0.1 AXFR example.com
      register: transfer
      changed_when: false
      failed_when: "'www.example.com.' not in transfer.stdout"

    - name: the LAN reaches port 53
      delegate_to: localhost
      wait_for:
        host: "{{ hostvars[inventory_hostname].ansible_host }}"
        port: 53
        timeout: 3
