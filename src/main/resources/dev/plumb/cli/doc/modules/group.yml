examples: |
  - name: group of the application
    group:
      name: app
      system: true
