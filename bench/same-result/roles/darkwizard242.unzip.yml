- hosts: all
  become: true
  roles:
    - darkwizard242.unzip
