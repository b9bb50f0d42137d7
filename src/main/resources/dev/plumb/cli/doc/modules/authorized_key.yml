returns:
  keyfile: The file with the keys.
  user, key, key_options, path, state, exclusive, manage_dir, validate_certs: As the task has them.
differences:
  - "A change that may cut plumb's connection is provisional: the host takes it back unless plumb can connect again."
  - An existing directory keeps its owner and mode. Ansible content gets a warning where that matters.
unsupported:
  key_option, unique: Ansible documents these keys, but does not return them.
examples: |
  - name: key of an administrator
    authorized_key:
      user: deploy
      key: "${file('keys/ann.pub')}"

  - name: accept the keys that a code host publishes
    authorized_key:
      user: ann
      key: https://git.example.com/ann.keys
