- hosts: a
  tasks:
    - name: a role
      include_role: {name: "${item}"}
      loop: [greeter]
# It says:
# Play "a" on a
# ok           a  a role (item greeter)  [include_role playbook.yml:3:7]
# ok           a  debug (included for greeter)  [debug src/test/resources/keywords/roles/greeter/tasks/main.yml:1:3]
#     hello from greeter
#
# Applied in N s: 1 host in sync.
# a : ok=2 changed=0 unknown=0 skipped=0 failed=0
# status 0
