differences:
  - Only the files that have the name of the module are edited.
