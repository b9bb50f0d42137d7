- hosts: all
  become: true
  vars:
    os_sysctl_enabled: false # hosts of the lab cannot set kernel.* and fs.*
  roles:
    - os_hardening
