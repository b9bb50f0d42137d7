# commit: c3822fc
# plumb: --ansible-plugins
- hosts: all
  become: true
  vars:
    ssh_permit_root_login: without-password
  roles: [devsec.hardening.ssh_hardening]
