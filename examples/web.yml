- hosts: all
  become: true
  roles:
    - web
