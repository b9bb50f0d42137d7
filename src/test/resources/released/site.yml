# The digests of site.plan cover this file: do not edit it.
- hosts: all
  gather_facts: false
  vars: {base: /tmp/plumb-released-sample}
  tasks:
    - name: a directory
      file: {path: "${base}-directory", state: directory, mode: "0750"}
    - name: a file
      copy: {dest: "${base}-file", content: "one\n", mode: "0640"}
    - name: a line
      lineinfile: {path: "${base}-lines", line: two, create: true, mode: "0640"}
    - name: a link
      file: {path: "${base}-link", src: /dev/null, state: link}
    - name: a command
      command: {cmd: "touch ${base}-made", creates: "${base}-made"}
