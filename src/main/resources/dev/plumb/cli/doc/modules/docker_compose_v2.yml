unsupported:
  tls_hostname: The program docker verifies the name in `docker_host`.
  actions, containers, images: These keys are not returned. Register `docker compose ps --format json`.
