returns:
  db: The name.
  executed_commands: The statements that the task ran.
differences:
  - "`restore` stops at the first error. A `target` must be a file: the format `.dir` is refused."
examples: |
  - name: database of the application
    postgresql_db:
      name: app
      owner: app
    become: true
    become_user: postgres
