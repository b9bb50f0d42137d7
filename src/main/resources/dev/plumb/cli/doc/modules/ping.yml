returns:
  ping: The value of `data`.
