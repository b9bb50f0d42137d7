- hosts: a
  tasks:
    - command: sleep 4
      async: 1
# It says:
# Play "a" on a
# failed       a  command  [command playbook.yml:3:7]
#     command: not run -> run
#
# Error: Command failed
#
#   playbook.yml:3:7, in task "command", module command
#
#   2 |   tasks:
#   3 |     - command: sleep 4
#     |       ^
#   It did not finish within N s and may still be running:
#       run sleep 4
#
#
# Warning: Cannot be undone
#
#   On a, plumb cannot take back:
#       "command" (command)
#
# Applied in N s: 1 host failed.
# a : ok=0 changed=0 unknown=0 skipped=0 failed=1
# a is partly undone. What remains: "command" (command)
# status 3
