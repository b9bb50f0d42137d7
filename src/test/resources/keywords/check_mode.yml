- hosts: a
  tasks:
    - file: {path: "${tmp}/d", state: directory, mode: "0755"}
      check_mode: true
    - stat: {path: "${tmp}/d"}
      register: found
    - debug: {msg: "made: ${found.stat.exists}"}
# It says:
# Play "a" on a
# changed      a  file TMP/d  [file playbook.yml:3:7]
#     state: absent -> directory (pending)
#     mode: absent -> 0755 (pending)
# ok           a  stat TMP/d  [stat playbook.yml:5:7]
# ok           a  debug  [debug playbook.yml:7:7]
#     made: false
#
# Applied in N s: 1 host changed.
# a : ok=2 changed=1 unknown=0 skipped=0 failed=0
# status 0
