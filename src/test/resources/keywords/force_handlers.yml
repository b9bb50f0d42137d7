- hosts: a
  force_handlers: true
  tasks:
    - command: "true"
      notify: reload
    - fail: {msg: now}
  handlers:
    - name: reload
      debug: {msg: reloaded}
# It says:
# Play "a" on a
# changed      a  command  [command playbook.yml:4:7]
#     command: not run -> run
# failed       a  fail  [fail playbook.yml:6:7]
#
# Error: Failed as requested
#
#   playbook.yml:6:7, in task "fail", module fail
#
#   5 |       notify: reload
#   6 |     - fail: {msg: now}
#     |       ^
#   now
#
# ok           a  reload  [debug playbook.yml:8:7]
#     reloaded
#
# Applied in N s: 1 host failed.
# a : ok=1 changed=1 unknown=0 skipped=0 failed=1
# status 3
