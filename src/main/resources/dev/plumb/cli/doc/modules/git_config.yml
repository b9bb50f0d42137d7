returns:
  config_value: The last value of the setting, or an empty string.
differences:
  - A name without a section is refused.
examples: |
  - name: default branch for all users
    git_config:
      name: init.defaultBranch
      value: main
