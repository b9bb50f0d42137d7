- hosts: all
  become: true
  vars:
    cron_package: cron
    cron_service_name: cron
    cron_scripts: [{dest: /usr/local/bin/report, content: "#!/bin/sh\ndate\n"}]
    cron_jobs: [{name: PATH, env: true, job: /usr/local/bin:/usr/bin}, {name: report, job: report, weekday: 1-5, hour: 1, disabled: true}]
  roles:
    - vladi-k.cron
