returns:
  image.Id, image.RepoTags: The image.
differences:
  - The task is a change if the host has another image afterwards; a check does not build.
unsupported:
  tls_hostname: The program docker verifies the name in `docker_host`.
  outputs, secrets: They need the plugin buildx; the module also works with docker's own builder.
  command: This key is not returned; -v shows the command.
