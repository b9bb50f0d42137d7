returns:
  secret: The secret, once the host has it.
