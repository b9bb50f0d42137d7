# random: etc/motd(_ansible_timestamp)?
- hosts: all
  become: true
  vars:
    issue_banner: "Authorized use only\n"
    motd_host_function: web server
  roles:
    - Thulium-Drake.motd
