examples: |
  - name: install packages with the package manager of the host
    package:
      name: [git, rsync]
