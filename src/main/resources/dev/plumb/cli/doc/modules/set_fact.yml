returns:
  ansible_facts: The variables.
differences:
  - "`cacheable` has an effect only in Ansible content."
examples: |
  - name: use a variable in later tasks
    set_fact:
      release_dir: /srv/app/releases/${version}
