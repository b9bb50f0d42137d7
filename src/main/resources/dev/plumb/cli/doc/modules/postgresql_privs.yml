returns:
  queries: The statements that the task ran.
