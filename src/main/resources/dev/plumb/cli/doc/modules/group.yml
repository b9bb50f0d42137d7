returns:
  name, state, system: As the task has them.
  gid: The ID of a group that exists.
examples: |
  - name: group of the application
    group:
      name: app
      system: true
