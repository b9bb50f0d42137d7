returns:
  rebooted: Whether the host was rebooted.
unsupported:
  elapsed: This key is not returned; the report has the duration of each task.
