differences:
  - Flags that the task does not list stay on.
