returns:
  keyfile: The file with the keys.
  user, key, key_options, path, state, exclusive, manage_dir, validate_certs: As the task has them.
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
