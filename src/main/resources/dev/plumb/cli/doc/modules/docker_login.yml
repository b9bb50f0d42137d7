differences:
  - The registry is not asked if Docker has the same user and password.
