- hosts: a
  gather_facts: false
  tasks:
    - setup:
      delegate_to: b
      delegate_facts: true
    - debug: {msg: "${hostvars['b'].ansible_system!'nothing known of b'}"}
# It says:
# Play "a" on a
# ok           a -> b  setup  [setup playbook.yml:4:7]
# ok           a  debug  [debug playbook.yml:7:7]
#     Linux
#
# Applied in N s: 1 host in sync.
# a : ok=2 changed=0 unknown=0 skipped=0 failed=0
# status 0
