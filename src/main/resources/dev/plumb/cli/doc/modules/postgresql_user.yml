returns:
  user: The name.
  queries: The statements that the task ran, without passwords.
differences:
  - "`queries` has the statements in plumb's spelling, and none without a change."
  - Only a superuser can compare a `password`. For another login user it is a change in every run, unless `no_password_changes` is true.
examples: |
  - postgresql_user:
      name: app
      password: ${db_password}
    become: true
    become_user: postgres
