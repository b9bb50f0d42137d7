returns:
  ansible_facts: The variables.
  ansible_included_var_files: The files that were read.
examples: |
  - name: variables of the distribution
    include_vars:
      file: ${ansible_distribution}.yml
