# The digests of the plans named files.plan cover this file: do not edit it.
- hosts: all
  gather_facts: false
  vars: {base: /tmp/plumb-released-files}
  tasks:
    - {name: a new file, copy: {dest: "{{ base }}/new", content: "{{ lookup('env', 'TEXT') }}\n", mode: "0644"}}
    - {name: a private file, copy: {dest: "{{ base }}/private", content: "two\n"}}
    - {name: a template, template: {dest: "{{ base }}/rendered", src: files.j2, mode: "0644"}}
    - {name: a link, file: {path: "{{ base }}/link", src: /dev/null, state: link}}
    - name: a key
      authorized_key:
        user: root
        path: "{{ base }}/keys"
        manage_dir: false
        key: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA ann
    - {name: a tree, copy: {src: "{{ base }}/from/", dest: "{{ base }}/to/", remote_src: true}}
    - {name: "the files of {{ lookup('env', 'PROJECT_KEY') }}", copy: {dest: "{{ base }}/{{ item }}", content: x, mode: "0644"}, loop: [a, b]}
    - {name: a wait, wait_for: {path: "{{ base }}/new", timeout: 5}, when: not ansible_check_mode}
    - {name: a test, assert: {that: base is directory}, when: not ansible_check_mode}
