# The digests of environment.plan cover this file: do not edit it.
- hosts: all
  gather_facts: false
  vars: {base: "/tmp/plumb-released-commands/${env('NAME')}"}
  tasks:
    - name: a directory
      file: {path: "${base}", state: directory, mode: "0750"}
