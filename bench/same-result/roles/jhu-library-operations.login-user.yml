- hosts: all
  become: true
  vars:
    using_vagrant: true
    login_user: alice
    login_group: operators
    sshkey_dir: "{{ playbook_dir }}/files/ssh"
    sshkey_name: alice.pub
  roles:
    - jhu-library-operations.login-user
