notes:
  - >-
    An undo makes the containers again as docker had them before the task, also if the task is a handler, has a `definition`, or has pulled a newer image. It removes the containers and networks that the task has added. What a container wrote outside its volumes is lost.
  - >-
    If compose copies `configs` or `secrets` into containers, from `content` or `environment`, an undo runs compose again with the restored files. With a `definition`, it cannot take such a task back.
  - >-
    An undo cannot take back `remove_volumes`, `remove_images`, or a task with `DOCKER_HOST` or `DOCKER_CONTEXT` in its `environment`; use `docker_host`.
returns:
  actions: "What compose did: mappings with what, id and status."
  containers, images: Those of the project, as `docker compose ps` and `docker compose images` list them. After a failure, those from before the task.
differences:
  - A service that has ended with status 0 is in sync if another one depends on it with `service_completed_successfully`. It runs again when the project changes; Ansible runs it each time.
  - A check does not build, so it cannot tell whether a task that builds would be a change.
unsupported:
  tls_hostname: The program docker verifies the name in `docker_host`.
