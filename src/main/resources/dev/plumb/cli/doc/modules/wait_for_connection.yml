returns:
  elapsed: The seconds of waiting.
