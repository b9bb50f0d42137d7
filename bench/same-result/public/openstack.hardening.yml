# commit: 07c0a9d
# drift: echo >>/etc/motd
# plumb: --ansible-plugins
- hosts: all
  become: true
  vars:
    security_sshd_permit_root_login: prohibit-password
    # The lab's hosts have no clock, kernel or boot loader of their own.
    security_rhel7_enable_chrony: false
    security_rhel7_enable_auditd: false
    security_rhel7_enable_aide: false
    security_rhel7_enable_linux_security_module: false
    security_enable_grub_update: false
    security_enable_aslr: false
  roles:
    - openstack.ansible-hardening
