returns:
  path: The new file or directory.
examples: |
  - name: a directory to build in
    tempfile:
      state: directory
      suffix: .build
    register: build
