returns:
  config_value: The last value of the setting, or an empty string.
differences:
  - A name without a section is refused.
  - A task without a value, or with an empty one, reads the setting. Ansible refuses it.
examples: |
  - name: default branch for all users
    git_config:
      name: init.defaultBranch
      value: main
