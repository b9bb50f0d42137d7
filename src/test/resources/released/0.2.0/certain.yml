# The digests of certain.plan cover this file: do not edit it.
- hosts: all
  gather_facts: false
  vars: {base: /tmp/plumb-released-commands}
  tasks:
    - block:
        - {name: a query, command: sleep 0, changed_when: false, register: asked}
      rescue:
        - {name: not reached, copy: {dest: "${base}/rescued", content: x}}
    - name: skipped
      copy: {dest: "${base}/skipped", content: x}
      when: asked.failed
    - name: after the query
      copy: {dest: "${base}/${item}", content: x, mode: "0644"}
      loop: [one, two]
      when: "!asked.failed"
    - name: a command
      command: {cmd: "cp ${base}/old ${base}/new", creates: "${base}/new"}
    - name: in sync
      copy: {dest: "${base}/old", content: "one\n"}
