returns:
  prev_version, version: The version before and after the task; empty without the extension.
  queries: The statements that the task ran.
examples: |
  - postgresql_ext:
      name: pgcrypto
      db: app
    become: true
    become_user: postgres
