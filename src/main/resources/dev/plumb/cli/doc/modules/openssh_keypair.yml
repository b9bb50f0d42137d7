returns:
  filename: The path of the private key.
  type, size, fingerprint, public_key: The properties of the key, if it exists.
differences:
  - Keys are created only in directories that other users cannot write to.
