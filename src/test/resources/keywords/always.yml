- hosts: a
  tasks:
    - block:
        - fail: {msg: broken}
      always:
        - debug: {msg: tidied up}
# It says:
# Play "a" on a
# failed       a  fail  [fail playbook.yml:4:11]
#
# Error: Failed as requested
#
#   playbook.yml:4:11, in task "fail", module fail
#
#   3 |     - block:
#   4 |         - fail: {msg: broken}
#     |           ^
#   broken
#
# ok           a  debug  [debug playbook.yml:6:11]
#     tidied up
#
# Applied in N s: 1 host failed.
# a : ok=1 changed=0 unknown=0 skipped=0 failed=1
# status 3
