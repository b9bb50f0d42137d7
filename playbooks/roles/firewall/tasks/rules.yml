- name: note a policy that was DROP before
  copy:
    dest: ${firewall_policy_note}.${item}
    content: |
      # While this file exists, the policy of INPUT stays DROP when firewall_http_only is turned off.
    mode: '0644'
  loop: ${firewall_closed_versions}
  when: firewall_findings?seq_contains(item + " closed by others")

# In a separate chain that precedes all other rules; the rules of docker, Calico and Weave are not touched.
- name: configure the rules for incoming packets
  iptables_chain:
    chain: INPUT
    policy: ${firewall_chain_policy!omit}
    persist: ${firewall_persist}
    rules: ${firewall_chain_rules}
  vars: {firewall_chain_version: ipv4}

- name: configure the rules for IPv6
  iptables_chain:
    chain: INPUT
    name: firewall
    ip_version: ipv6
    state: ${firewall_is_needed?then("present", "absent")}
    policy: ${firewall_is_needed?then(firewall_chain_policy!omit, firewall_former_policy!omit)}
    persist: ${firewall_persist}
    rules: ${firewall_is_needed?then(firewall_chain_rules, omit)}
  when: firewall_is_needed || firewall_findings?seq_contains("ipv6 has the chain")
  vars:
    firewall_chain_version: ipv6
    firewall_is_needed: ${firewall_versions?seq_contains("ipv6") && firewall_chain_rules?has_content}

# These packets never pass INPUT. In the table mangle, because docker puts rules that accept them at the head of the table filter.
- name: apply the rules to the ports that docker publishes
  iptables_chain:
    table: mangle
    chain: FORWARD
    name: published
    ip_version: ${firewall_chain_version}
    state: ${firewall_published_rules?has_content?then("present", "absent")}
    persist: ${firewall_persist}
    rules: >-
      ${firewall_published_rules?has_content?then([{"ctstate": ["!DNAT"], "jump": "RETURN"}, {"ctstate": ["!NEW"], "jump": "RETURN"}] + firewall_published_rules, omit)}
  loop: ${firewall_versions}
  loop_control: {loop_var: firewall_chain_version}

- name: remove the note of the policy
  file: {path: "${firewall_policy_note}.${item}", state: absent}
  loop: ${difference(["ipv4", "ipv6"], firewall_closed_versions)}
  when: firewall_findings?seq_contains(item + " has the note")
