# commit: c3822fc
- hosts: all
  become: true
  vars:
    # The lab's hosts share their kernel.
    os_sysctl_enabled: false
    os_auditd_enabled: false
  roles: [devsec.hardening.os_hardening]
