notes:
  - A new or changed service gets the manager's login for the registry of its image, so that all nodes can pull it.
  - With `local_image`, all nodes need the same image store, because docker's containerd store gives an image another ID than the older one. Managers with different IDs get a warning.
returns:
  service_id, running_tasks: The service, and how many of its tasks run.
  swarm_service: "Its image, command, args, user, labels, container_labels, constraints, mode and replicas."
  changes, rebuilt: The arguments that differed, and whether the service was removed and created again.
differences:
  - "The task waits until the tasks of the service run. In Ansible content it does so only with `wait_timeout`."
  - "`docker_host` cannot begin with `ssh://`."
unsupported:
  tls_hostname: The program docker verifies the name in `docker_host`.
  use_ssh_client: Run the task on the manager instead.
  env_files: Read the files with slurp, and pass `env`.
  force_update, resolve_image=true, mode=replicated-job: They are no state that a task can keep. Use `docker service update --force`, an image with a digest, or `docker service create`.
examples: |
  - docker_swarm_service:
      name: web
      image: nginx:1.27
      replicas: 2
