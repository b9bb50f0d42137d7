differences:
  - Keys are created only in directories that other users cannot write to.
