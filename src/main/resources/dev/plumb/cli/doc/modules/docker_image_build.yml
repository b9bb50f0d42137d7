differences:
  - The task is a change if the host has another image afterwards; a check does not build.
