notes:
  - >-
    The labels `dev.plumb.image.*` record the inputs of a build: digests of the context (without the files of `.dockerignore`), the Dockerfile, the build arguments and the options, and the IDs of the base images. Of file modes, only the executable bit counts; modification times do not. An image without these labels is built again.
  - >-
    Built, imported and loaded images are created on the first host that has the inputs and copied to the others, so all hosts have the same ID. Docker's containerd store gives an image another ID than the older store does, so layers and settings count as well. Pulls run on every host. Hosts pull or receive in groups of up to four, with a limit of two hours; with the keyword `timeout`, one after the other. A missing base image is no reason to rebuild. A directory is imported once, and its content is not compared.
  - >-
    A copy passes through the control machine and omits the layers of base images that both hosts have, if the archive has the layout of docker 24 or older. The source host then needs space for the image in `/var/tmp`. A copy is faster if both hosts have `zstd`.
  - >-
    Build arguments are passed in docker's environment and never shown. Docker writes those of the last stage into the image's history: use a secret in an earlier stage and copy the result, as `templates/ssh/Dockerfile.ftl` does.
  - >-
    If an earlier task would replace a base image, a check reports the build as known after apply. The building host keeps the Dockerfile in `/var/lib/plumb/dockerfiles`, so that `--diff` and a plan show its changed lines.
returns:
  image.Id, image.RepoTags: The image.
differences:
  - "`build` has no `container_limits`."
  - "`build.path` is on the control machine. In Ansible content it is on the host, and each host builds a missing image; with `force_source`, also one whose files or arguments have changed, but not for a newer base image."
  - "All hosts of a play get the same image. With `source: load`, that is the image of the first host that has one, so use a new tag for a new file."
unsupported:
  tls_hostname: The program docker verifies the name in `docker_host`.
  push, archive_path: The task copies its image to all hosts of the play. For a registry or a file, run docker with `command`.
  stdout: This key is not returned.
