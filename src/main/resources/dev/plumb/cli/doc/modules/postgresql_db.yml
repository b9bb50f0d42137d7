examples: |
  - name: database of the application
    postgresql_db:
      name: app
      owner: app
    become_user: postgres
