differences:
  - "`name` can be a program with several processes."
