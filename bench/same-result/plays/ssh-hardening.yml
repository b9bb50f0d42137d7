- hosts: all
  become: true
  vars:
    ssh_permit_root_login: without-password
  roles:
    - ssh_hardening
