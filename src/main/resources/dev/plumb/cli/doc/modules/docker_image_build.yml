returns:
  image.Id, image.RepoTags: The image.
  command: The arguments of docker, after a build.
differences:
  - The task is a change if the host has another image afterwards; a check does not build.
unsupported:
  tls_hostname: The program docker verifies the name in `docker_host`.
  outputs, secrets: They need the plugin buildx; the module also works with docker's own builder.
