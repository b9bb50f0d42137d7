returns:
  rc: The exit status.
  stdout, stdout_lines, stderr, stderr_lines: The output, whole and in lines.
  cmd: The command.
  start, end, delta: When the task began and ended, and how long it took, by the clock of the control machine.
  msg: Why the command failed or did not run.
differences:
  - "`unless` and `onlyif` are further guards, which a check evaluates too."
  - Unless the task sets `PATH`, the sbin directories are added to the `PATH` of the login.
  - "`raw` is the same module: no module needs Python on the host."
  - The returned `cmd` keeps a backslash at the end of a line, and that line ending.
examples: |
  - name: a line with pipes and redirections
    shell:
      cmd: set -o pipefail; pg_dump app | gzip >/var/backups/app.sql.gz
      executable: /bin/bash
      creates: /var/backups/app.sql.gz
