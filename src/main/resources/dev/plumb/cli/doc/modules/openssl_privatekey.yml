differences:
  - A key that cannot be read is not replaced without `force`.
