returns:
  network.Id, network.Name, network.Driver, network.Scope: The network; also with these keys in lower case.
unsupported:
  tls_hostname: The program docker verifies the name in `docker_host`.
  connected, appends: Name the network in `networks` of docker_container.
  force: "`allow_recreate` replaces a network that differs, unless containers use it."
