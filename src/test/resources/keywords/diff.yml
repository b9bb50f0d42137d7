- hosts: a
  tasks:
    - copy: {dest: "${tmp}/f", content: "text\n", mode: "0644"}
      diff: false
# It says:
# Play "a" on a
# changed      a  copy TMP/f  [copy playbook.yml:3:7]
#     content: absent -> sha256:b9e68e1bea3e
#       (no lines: the task has diff: false)
#     mode: absent -> 0644
#
# Applied in N s: 1 host changed.
# a : ok=0 changed=1 unknown=0 skipped=0 failed=0
# status 0
