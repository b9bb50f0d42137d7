returns:
  repo: As the task has it.
  sources_added, sources_removed: The files that the task created and removed.
differences:
  - A new repository stays if the update of the package lists fails, and the next run repeats the update. Ansible removes it.
  - A repository that is commented out in an existing file is added; Ansible removes the comment sign.
  - A name that begins with `ppa:` is refused. Use deb822_repository with the URL and the key of the archive.
examples: |
  - name: packages of a vendor
    apt_repository:
      repo: deb [signed-by=/etc/apt/keyrings/docker.asc] https://download.docker.com/linux/debian bookworm stable
      filename: docker
