- hosts: a
  port: 2222
  tasks:
    - debug: {msg: "${ansible_port!22}"}
# It says:
# Play "a" on a
# ok           a  debug  [debug playbook.yml:4:7]
#     2222
#
# Applied in N s: 1 host in sync.
# a : ok=1 changed=0 unknown=0 skipped=0 failed=0
# status 0
