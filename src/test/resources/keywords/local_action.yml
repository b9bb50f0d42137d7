- hosts: z
  tasks:
    - name: greeting
      local_action: command echo hello
# It says:
# Play "z" on z
# changed      z -> localhost  greeting  [command playbook.yml:3:7]
#     command: not run -> run
#
# Applied in N s: 1 host changed.
# z : ok=0 changed=1 unknown=0 skipped=0 failed=0
# status 0
