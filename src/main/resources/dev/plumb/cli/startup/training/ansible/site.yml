# What the training run for Ansible content checks: the keywords, filters and modules that public roles use most.
- name: Training
  hosts: all
  vars_files: [roles/app/vars/default.yml]
  roles:
    - app
