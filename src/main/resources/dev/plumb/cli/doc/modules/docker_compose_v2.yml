returns:
  actions: "What compose did: mappings with what, id and status."
  containers, images: Those of the project, as `docker compose ps` and `docker compose images` list them. After a failure, those from before the task.
differences:
  - A check does not build, so it cannot tell whether a task that builds would be a change.
unsupported:
  tls_hostname: The program docker verifies the name in `docker_host`.
