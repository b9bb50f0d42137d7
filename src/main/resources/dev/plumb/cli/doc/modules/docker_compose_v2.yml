returns:
  actions: "What compose did: mappings with what, id and status."
differences:
  - A check does not build, so it cannot tell whether a task that builds would be a change.
unsupported:
  tls_hostname: The program docker verifies the name in `docker_host`.
  containers, images: These keys are not returned. Register `docker compose ps --format json`.
