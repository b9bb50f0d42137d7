returns:
  cmd, rc, msg, stdout_lines: "With remote_src: the command line of rsync, its status, and its lines of changes."
differences:
  - Files of the control machine travel over plumb's own connection, and their owners and times are not copied. `recursive`, `links` and `perms` apply to them only in Ansible content.
  - "`delegate_to` names the host that runs rsync. Between two hosts, paths must be absolute, and the delegate needs its own key for the task's host."
  - "The delegate must know the host key of the task's host, unless the task has `verify_host: false`. Ansible accepts any key by default."
  - "`mode: pull` cannot copy to the control machine. Use `fetch`, and pack a directory with `archive` first."
examples: |
  - name: copy the website
    synchronize:
      src: site/
      dest: /srv/www/
      delete: true
