- hosts: all
  become: true
  roles:
    - mikepruett3.crontab-security
