returns:
  stdout, stderr: The output of make, if it ran.
