returns:
  cache_updated: Whether the task had `update_cache` and ran apt-get.
  stdout, stderr: What apt-get printed; also as `stdout_lines` and `stderr_lines`.
unsupported:
  cache_update_time: This key is not returned; `cache_valid_time` makes the comparison.
examples: |
  - name: install packages
    apt:
      name: [nginx, curl]

  - name: remove a package and its configuration files
    apt:
      name: apache2
      state: absent
      purge: true

  - name: upgrade all packages, with package lists that are at most an hour old
    apt:
      upgrade: safe
      update_cache: true
      cache_valid_time: 3600
