returns:
  name, state, system: As the task has them.
  gid: The ID of a group that exists.
differences:
  - An ID that is in use is reported before any change.
  - It calls the programs of the package `shadow`; on Alpine, install that first.
examples: |
  - name: group of the application
    group:
      name: app
      system: true
