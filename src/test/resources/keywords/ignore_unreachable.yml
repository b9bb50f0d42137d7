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
#
# Applied in N s: 1 host in sync.
# z : ok=2 changed=0 unknown=0 skipped=0 failed=0 ignored=1
# status 0
