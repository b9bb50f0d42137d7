# Lets the hosts make backups by backup_schedule. verify.yml makes the first one.

- name: scheduled backups
  hosts: docker
  gather_facts: false
  tasks:
    - import_role: {name: backup, tasks_from: schedule}
