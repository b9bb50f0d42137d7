returns:
  schema: The name.
  queries: The statements that the task ran.
examples: |
  - name: give the application a schema
    postgresql_schema:
      db: app
      name: sales
      owner: app
    become: true
    become_user: postgres
