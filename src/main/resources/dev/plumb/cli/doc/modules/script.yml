returns:
  rc: The exit status.
  stdout, stdout_lines, stderr, stderr_lines: The output, whole and in lines.
  cmd: The command.
  start, end, delta: When the task began and ended, and how long it took, by the clock of the control machine.
  msg: Why the command failed or did not run.
differences:
  - The script runs from the first of `$TMPDIR` or `/tmp`, `/var/tmp`, the home directory and `/dev/shm` that allows programs; `ansible_remote_tmp` is ignored.
  - The script has no terminal, so its standard error stays separate.
  - The task is `ok`, not `skipped`, if `creates` or `removes` keeps the script from running.
examples: |
  - name: run files/install.sh once
    script:
      cmd: install.sh --prefix /opt/app
      creates: /opt/app/bin/app
