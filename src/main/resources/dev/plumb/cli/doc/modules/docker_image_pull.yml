returns:
  image.Id, image.RepoTags: The image.
differences:
  - The task is a change if the host has another image afterwards; a check does not pull.
unsupported:
  tls_hostname: The program docker verifies the name in `docker_host`.
