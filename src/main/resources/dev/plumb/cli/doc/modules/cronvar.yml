returns:
  vars: The names of the variables in the table.
  backup_file: The copy, with `backup`.
examples: |
  - name: mail the output of the backup jobs
    cronvar:
      name: MAILTO
      value: ops@example.com
      cron_file: backup
