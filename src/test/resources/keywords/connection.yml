- hosts: z
  tasks:
    - stat: {path: /}
      connection: local
# It says:
# Play "z" on z
# ok           z -> localhost  stat /  [stat playbook.yml:3:7]
#
# Applied in N s: 1 host in sync.
# z : ok=1 changed=0 unknown=0 skipped=0 failed=0
# status 0
