differences:
  - A device with a file system is refused without `force`.
