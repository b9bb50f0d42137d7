returns:
  jobs, envs: The names of the jobs and of the variables in the table.
  backup_file: The copy, with `backup`.
examples: |
  - name: nightly backup
    cron:
      name: backup
      user: postgres
      hour: "2"
      minute: "30"
      job: /usr/local/bin/backup
