- hosts: all
  become: true
  roles:
    - johanneskastl.locale_on_debian
