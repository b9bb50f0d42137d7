- hosts: all
  become: true
  vars:
    ntp_timezone: Europe/Vienna
    ntp_manage_config: true
    ntp_area: at
  roles:
    - geerlingguy.ntp
