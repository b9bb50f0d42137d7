examples: |
  - name: nightly backup
    cron:
      name: backup
      user: postgres
      hour: "2"
      minute: "30"
      job: /usr/local/bin/backup
