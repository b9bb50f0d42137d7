differences:
  - A new repository stays if the update of the package lists fails, and the next run repeats the update. Ansible removes it.
  - A repository that is commented out in an existing file is added; Ansible removes the comment sign.
examples: |
  - name: packages of a vendor
    apt_repository:
      repo: deb [signed-by=/etc/apt/keyrings/docker.asc] https://download.docker.com/linux/debian bookworm stable
      filename: docker
