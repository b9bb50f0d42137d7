returns:
  files: The entries, in the order of their paths, each with the kind, mode, owner, size and times that stat returns.
  matched, examined: The numbers of listed and of inspected entries.
  skipped_paths: The reason for each directory that is missing or, in Ansible content, cannot be read.
  msg: Whether all paths were examined.
differences:
  - Outside Ansible content, a directory that the user may not read fails the task.
  - "`limit` lists the first entries by path, and does not shorten the search."
  - "`contains` is searched by `grep -P`."
examples: |
  - name: logs that are older than a week
    find:
      paths: /var/log/app
      patterns: "*.log"
      age: 1w
    register: old_logs
