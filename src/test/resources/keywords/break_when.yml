- hosts: a
  tasks:
    - debug: {msg: "${item}"}
      loop: [ann, bob]
      loop_control:
        break_when: item == 'ann'
# It says:
# Play "a" on a
# ok           a  debug (item ann)  [debug playbook.yml:3:7]
#     ann
#
# Applied in N s: 1 host in sync.
# a : ok=1 changed=0 unknown=0 skipped=0 failed=0
# status 0
