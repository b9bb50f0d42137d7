# The digests of commands.plan cover this file: do not edit it.
- hosts: all
  gather_facts: false
  vars: {base: /tmp/plumb-released-commands}
  tasks:
    - name: directories
      file: {path: "${base}/${item}", state: directory, mode: "0750"}
      loop: [one, two]
    - name: a mode
      file: {path: "${base}/old", mode: "0600"}
    - name: a file
      copy: {dest: "${base}/new", content: "one\n", mode: "0640"}
    - name: a copy on the host
      copy: {dest: "${base}/copied", src: "${base}/source", remote_src: true, mode: "0640"}
    - name: a line
      lineinfile: {path: "${base}/lines", line: two, mode: "0640"}
    - name: a hidden task
      file: {path: "${base}/hidden", state: directory, mode: "0700"}
      no_log: true
