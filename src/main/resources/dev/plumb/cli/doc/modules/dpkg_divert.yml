returns:
  diversion: "`path`, `divert`, `holder` and `state` after the task."
  commands, messages: The commands that the task ran, and their output.
