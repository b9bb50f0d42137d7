differences:
  - Only the files that have the name of the module are edited. Ansible content gets a warning where that matters.
