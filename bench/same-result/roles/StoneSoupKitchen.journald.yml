- hosts: all
  become: true
  roles:
    - StoneSoupKitchen.journald
