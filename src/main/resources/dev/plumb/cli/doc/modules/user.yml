returns:
  name, state: The name, and present or absent.
  uid, group, home, shell, comment: The entry of a user that exists; `group` is the ID of the primary group.
  groups, append, create_home, move_home, system, force, remove: As the task has them.
  password: "`NOT_LOGGING_PASSWORD`, if the task has one."
  ssh_key_file, ssh_public_key, ssh_fingerprint: "With `generate_ssh_key`: the key."
  stdout, stderr: What useradd and its siblings printed.
differences:
  - "`force` does not replace an SSH key. Remove its files to get a new one. Ansible content gets a warning where that matters."
  - A `password` that is not a hash is refused; Ansible writes it to `/etc/shadow` with a warning.
  - A new user with an empty password is locked. Ansible content gets a warning where that matters. `name` must not be a number.
  - An ID that is in use is reported before any change.
  - Paths are written without repeated and trailing slashes. SSH keys are created and read as the user; root only creates their directory, if the user cannot.
  - It calls the programs of the package `shadow`; on Alpine, install that first.
examples: |
  - name: a user that may use docker
    user:
      name: ann
      groups: [docker]
      append: true
      shell: /bin/bash

  - name: remove a user and the home directory
    user:
      name: bob
      state: absent
      remove: true
