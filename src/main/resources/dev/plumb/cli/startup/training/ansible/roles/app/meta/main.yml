---
galaxy_info:
  role_name: app
  description: >
    A sample of the forms of YAML in public roles.
  platforms:
  - name: Debian
dependencies: []
