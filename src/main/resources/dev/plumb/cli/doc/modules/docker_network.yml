notes:
  - >-
    Docker's built-in drivers are local, except overlay. Any other driver counts as shared until one of its networks proves to be local. A shared network is created on the first host, and all hosts must request the same settings. A host that does not see it is waited for and then reported.
  - >-
    Docker cannot modify a network. One that differs is refused, unless `allow_recreate` is set and no container on any host is configured for it; an unreachable host counts as a user. Fields that the task does not set are not compared.
returns:
  network.Id, network.Name, network.Driver, network.Scope: The network; also with these keys in lower case.
differences:
  - A network that has containers is removed or recreated only with `force`, which is the default in Ansible content.
  - "`force` does not recreate a network that has the desired settings."
unsupported:
  tls_hostname: The program docker verifies the name in `docker_host`.
