- name: find who has set the policies
  command:
    argv: [sh, -s, "${firewall_policy_note}"]
    stdin: ${file("policy-owners")}
  register: firewall_found
  changed_when: false
  check_mode: false
