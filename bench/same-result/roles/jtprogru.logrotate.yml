- hosts: all
  become: true
  vars:
    logrotate_use_hourly_rotation: true
    logrotate_applications: [{name: app, definitions: [{logs: [/var/log/app.log], options: [daily, rotate 7], postrotate: [systemctl reload app]}]}]
  roles:
    - jtprogru.logrotate
