- hosts: a
  tasks:
    - command: "true"
      failed_when: true
# It says:
# Play "a" on a
# failed       a  command  [command playbook.yml:3:7]
#     command: not run -> run
#
# Error: failed_when condition met
#
#   playbook.yml:4:20, in task "command", module command
#
#   3 |     - command: "true"
#   4 |       failed_when: true
#     |                    ^^^^
#   These conditions of "failed_when" hold: [true].
#
# Applied in N s: 1 host failed.
# a : ok=0 changed=0 unknown=0 skipped=0 failed=1
# status 3
