- hosts: a
  tasks:
    - name: more
      include_tasks: ${which}.yml
      loop: [x, y]
      vars: {which: more}
# It says:
# Play "a" on a
# ok           a  more (item x)  [include_tasks playbook.yml:3:7]
# ok           a  more (item y)  [include_tasks playbook.yml:3:7]
# ok           a  debug (included for x)  [debug src/test/resources/keywords/more.yml:1:3]
#     more for x
# ok           a  debug (included for x)  [debug src/test/resources/keywords/more.yml:2:3]
#     and more
# ok           a  debug (included for y)  [debug src/test/resources/keywords/more.yml:1:3]
#     more for y
# ok           a  debug (included for y)  [debug src/test/resources/keywords/more.yml:2:3]
#     and more
#
# Applied in N s: 1 host in sync.
# a : ok=5 changed=0 unknown=0 skipped=0 failed=0
# status 0
