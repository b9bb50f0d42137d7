returns:
  queries: The statements that the task ran.
differences:
  - "With `default_privs`, `state: absent` revokes only `privs`, where Ansible revokes all."
  - "`queries` has the statements in plumb's spelling, and none without a change."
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
