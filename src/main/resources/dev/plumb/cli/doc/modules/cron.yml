returns:
  jobs, envs: The names of the jobs and of the variables in the table.
  backup_file: The copy, with `backup`.
differences:
  - "Outside of Ansible content, a new job is marked with `#plumb: NAME`, which Ansible does not recognize. Jobs under `#Ansible: NAME` are changed too."
examples: |
  - name: nightly backup
    cron:
      name: backup
      user: postgres
      hour: "2"
      minute: "30"
      job: /usr/local/bin/backup
