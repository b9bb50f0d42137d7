- hosts: all
  become: true
  roles:
    - AcroMedia.csrmake
