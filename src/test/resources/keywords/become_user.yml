- hosts: a
  tasks:
    - command: id -un
      become: true
      become_user: no-such-user-here
      register: who
      ignore_errors: true
    - debug: {msg: "${(who.rc == 0)?then('somebody', 'nobody')}"}
# It says:
# Play "a" on a
# unreachable  a  command  [command playbook.yml:3:7]
#
# Error: Privilege escalation failed
#
#   playbook.yml:3:7, in task "command", module command
#
#   2 |   tasks:
#   3 |     - command: id -un
#     |       ^
#   There is no such user.
#
# Applied in N s: 1 host unreachable.
# a : ok=0 changed=0 unknown=0 skipped=0 failed=0 unreachable=1
# status 4
