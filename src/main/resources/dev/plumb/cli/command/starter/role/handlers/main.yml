# Runs at the end of the play if a task that notifies it changed something.
- name: reload @ROLE@
  debug:
    msg: The configuration changed. A real role reloads its service here.
