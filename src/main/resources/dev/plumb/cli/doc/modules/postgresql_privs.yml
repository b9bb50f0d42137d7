returns:
  queries: The statements that the task ran.
differences:
  - The statements are tried in a transaction that is rolled back, also in a check.
examples: |
  - name: let a role connect
    postgresql_privs:
      database: app
      type: database
      privs: [CONNECT]
      roles: [app]
    become: true
    become_user: postgres
