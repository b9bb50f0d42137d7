# In assuming.plan, the last task is skipped. Later versions do not know its condition.
- hosts: all
  gather_facts: false
  vars: {base: /tmp/plumb-released-files}
  tasks:
    - {name: a command, command: "touch {{ base }}/new"}
    - {name: a marker, stat: {path: "{{ base }}/marker"}, register: marker}
    - {name: a file, copy: {dest: "{{ base }}/a", content: x}, when: marker.stat.exists}
