examples: |
  - name: a line with pipes and redirections
    shell:
      cmd: pg_dump app | gzip >/var/backups/app.sql.gz
      creates: /var/backups/app.sql.gz
