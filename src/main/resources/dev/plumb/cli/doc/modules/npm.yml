returns:
  version: The installed version of the named package, or an empty string.
