- hosts: all
  become: true
  vars:
    logrotate_file_list: [{name: app, path: /var/log/app/*.log, max_files: 3}]
  roles:
    - mediafellows.logrotate
