# Opens the ports again. iptables stays: other programs may use it.
- name: check for iptables
  stat:
    path: /usr/sbin/iptables-nft
  register: cluster_ports_program

- name: open the ports
  iptables_chain:
    table: mangle
    chain: ${item.chain}
    name: ${item.name}
    backend: nft
    ip_version: ${item.ip_version}
    state: absent
  loop: ${cluster_ports_chains}
  when: cluster_ports_program.stat.exists
