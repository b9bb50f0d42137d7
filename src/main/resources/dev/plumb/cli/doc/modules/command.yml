returns:
  rc: The exit status.
  stdout, stdout_lines, stderr, stderr_lines: The output, whole and in lines.
  cmd: The command.
  start, end, delta: When the task began and ended, and how long it took, by the clock of the control machine.
  msg: Why the command failed or did not run.
differences:
  - "`unless` and `onlyif` are further guards, which a check evaluates too."
  - Unless the task sets `PATH`, the sbin directories are added to the `PATH` of the login.
  - Outside of Ansible content, a missing program has the status 127, as in a shell; Ansible returns 2.
  - Lines are joined after a backslash, as in a shell.
examples: |
  - name: run a program once
    command:
      cmd: /opt/app/bin/migrate --all
      creates: /var/lib/app/migrated

  - name: read a value, which changes nothing
    command:
      cmd: uname -r
    register: kernel
    changed_when: false
    check_mode: false
