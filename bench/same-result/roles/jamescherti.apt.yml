- hosts: all
  become: true
  vars:
    apt_debian_nonfree: false
  roles:
    - jamescherti.apt
