# The digests of the plans named hidden.plan cover this file: do not edit it.
- hosts: all
  gather_facts: false
  vars: {base: /tmp/plumb-released-files, site_password: red-kettle-9}
  tasks:
    - {name: a secret, copy: {dest: "{{ base }}/private", content: "{{ site_password }}\n"}}
    - {name: "a guessed secret of {{ lookup('env', 'PROJECT_KEY') }}", template: {dest: "{{ base }}/to/other", src: files.j2}}
    - {name: a new secret, copy: {dest: "{{ base }}/new", content: "{{ site_password }}\n", mode: "0600"}}
    - {name: a new hidden file, copy: {dest: "{{ base }}/hidden", content: x, mode: "0600"}, no_log: true}
    - {name: a hidden copy, copy: {src: "{{ base }}/from/first", dest: "{{ base }}/copy", remote_src: true}, no_log: true}
