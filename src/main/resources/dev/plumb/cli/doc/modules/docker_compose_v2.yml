returns:
  actions: "What compose did: mappings with what, id and status."
unsupported:
  tls_hostname: The program docker verifies the name in `docker_host`.
  containers, images: These keys are not returned. Register `docker compose ps --format json`.
