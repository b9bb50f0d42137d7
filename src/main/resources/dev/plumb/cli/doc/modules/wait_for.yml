returns:
  elapsed: The seconds of waiting.
  match_groups, match_groupdict: The groups of search_regex, by number and by name.
  state, port, path, search_regex: The arguments.
differences:
  - "`exclude_hosts` applies to IPv4 connections."
examples: |
  - name: wait until a port accepts connections
    wait_for:
      port: 5432
      timeout: 60

  - name: wait for a line in a log
    wait_for:
      path: /var/log/app.log
      search_regex: listening on port (\d+)
    register: ready
