- hosts: z
  tasks:
    - command: "true"
      ignore_unreachable: true
    - debug: {msg: later}
# It says:
# Play "z" on z
# unreachable  z  command  [command playbook.yml:3:7]
#
# Error: Connection refused
#
#   playbook.yml:3:7, in task "command", module command
#
#   2 |   tasks:
#   3 |     - command: "true"
#     |       ^
#   z (127.0.0.1, port 1) refused the connection: Connection refused. Check that sshd listens on this port.
#
# ok           z  debug  [debug playbook.yml:5:7]
#     later
# unreachable  z  login  [login playbook.yml:1:3]
#
# Error: Login lost
#
#   playbook.yml:1:3, in task "login", module login
#
#   After the changes, the connection has ended, and the host accepts no new login:
#       127.0.0.1 port 1: Connection refused
#   plumb cannot undo them. Use the host's console. The rules of a firewall must accept the port of SSH.
#
# Applied in N s: 1 host unreachable.
# z : ok=2 changed=0 unknown=0 skipped=0 failed=0 ignored=1 unreachable=1
# To continue with the unfinished hosts only:
#     --limit @.plumb/retry
# status 4
