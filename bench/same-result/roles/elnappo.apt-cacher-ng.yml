- hosts: all
  become: true
  vars:
    apt_cacher_ng_port: 3143
    apt_cacher_ng_setup_ufw: false
  roles:
    - elnappo.apt-cacher-ng
