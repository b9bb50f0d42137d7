- hosts: a:b:c
  max_fail_percentage: 30
  tasks:
    - fail: {msg: on a}
      when: inventory_hostname == 'a'
    - debug: {msg: later}
# It says:
# Play "a:b:c" on a, b, c
# failed       a        fail  [fail playbook.yml:4:7]
#
# Error: Failed as requested
#
#   playbook.yml:4:7, in task "fail", module fail
#
#   3 |   tasks:
#   4 |     - fail: {msg: on a}
#     |       ^
#   on a
#
# skipped      b, c     fail  [fail playbook.yml:4:7]
#     the condition inventory_hostname == 'a' does not hold
#
# Applied in N s: 2 hosts not finished; 1 failed.
# a : ok=0 changed=0 unknown=0 skipped=0 failed=1
# b : ok=0 changed=0 unknown=0 skipped=1 failed=0
# c : ok=0 changed=0 unknown=0 skipped=1 failed=0
# Stopped because other hosts failed: b, c
# status 3
