- hosts: all
  become: true
  vars:
    motd_interfaces_startswith: [lo]
  roles:
    - mullholland.motd
