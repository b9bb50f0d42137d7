- hosts: all
  become: true
  vars:
    apt_preserve_cache: true
    apt_archives_maxage: 30
  roles:
    - gantsign.apt
