returns:
  image.Id, image.RepoTags: The image.
differences:
  - "All hosts of a play get the same image. With `source: load`, that is the image of the first host that has one, so use a new tag for a new file."
unsupported:
  tls_hostname: The program docker verifies the name in `docker_host`.
  push, archive_path: The task copies its image to all hosts of the play. For a registry or a file, run docker with `command`.
  pull: Its only key is `platform`, which docker_image_pull has.
  stdout: This key is not returned.
