returns:
  volume: The name.
unsupported:
  tls_hostname: The program docker verifies the name in `docker_host`.
