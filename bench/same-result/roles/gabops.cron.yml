- hosts: all
  become: true
  vars:
    cron_vars: [{name: MAILTO, value: root}]
    cron_jobs: [{name: report, job: /bin/true, hour: 1, minute: 5}, {name: clean, job: /bin/true, special_time: weekly, user: deploy, cron_file: clean}]
  roles:
    - gabops.cron
