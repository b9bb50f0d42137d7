notes:
  - If the update of the package lists fails, for example because the address is misspelt, the task takes the new line out again, so that apt keeps working. If the update is interrupted, the line stays and the next run repeats the update.
  - The task fails without a change if the suite lacks a component, or ends with a slash and has one.
returns:
  repo: As the task has it.
  sources_added, sources_removed: The files that the task created and removed.
differences:
  - A repository that is commented out in an existing file is added; Ansible removes the comment sign.
  - The host downloads the key of a new PPA from Launchpad with curl or wget, into `/etc/apt/trusted.gpg.d`; Ansible asks a key server. The key stays when the PPA is removed. PPAs were tested only with a local server.
examples: |
  - name: packages of a vendor
    apt_repository:
      repo: deb [signed-by=/etc/apt/keyrings/docker.asc] https://download.docker.com/linux/debian bookworm stable
      filename: docker
