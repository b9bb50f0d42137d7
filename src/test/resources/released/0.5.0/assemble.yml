# The digests of assemble.plan cover this file: do not edit it.
- hosts: all
  gather_facts: false
  vars: {base: /tmp/plumb-released-files}
  tasks:
    - {name: a fragment, copy: {dest: "{{ base }}/from/second", content: "two\n", mode: "0644"}}
    - {name: a file in sync, assemble: {src: "{{ base }}/from", dest: "{{ base }}/private"}}
    - {name: a new file, assemble: {src: "{{ base }}/from", dest: "{{ base }}/new", mode: "0644"}}
