returns:
  volume: The name.
differences:
  - "With `recreate: never`, a volume with other options is an error. In Ansible content it is none, and `msg` reports it."
  - A label can be any number or boolean; Ansible accepts only strings and integers.
unsupported:
  tls_hostname: The program docker verifies the name in `docker_host`.
