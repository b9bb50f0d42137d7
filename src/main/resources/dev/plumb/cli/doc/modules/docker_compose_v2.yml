returns:
  actions: "What compose did: mappings with what, id and status."
  containers, images: Those of the project, as `docker compose ps` and `docker compose images` list them. After a failure, those from before the task.
differences:
  - A service that has ended with status 0 is in sync if another one depends on it with `service_completed_successfully`. It runs again when the project changes; Ansible runs it each time.
  - A check does not build, so it cannot tell whether a task that builds would be a change.
unsupported:
  tls_hostname: The program docker verifies the name in `docker_host`.
