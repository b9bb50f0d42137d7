- hosts: all
  become: true
  pre_tasks:
    - set_fact: {cron_jobs: [{drop_exists: "true", jobs: [{report: {file: report, user: root, job: /bin/true, hour: "1", minute: "5"}}]}]}
  roles:
    - k0ste.cron_jobs
