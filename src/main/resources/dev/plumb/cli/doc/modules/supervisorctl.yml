returns:
  name: The name that the task gives.
differences:
  - "`name` can be a program with several processes."
