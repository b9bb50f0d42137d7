- name: make the first backup
  first_backup: {directory: "${backup_dir}/generations", unit_file: "${backup_unit_file}", host: "${inventory_hostname}"}
  timeout: 86400
  when: bool(backup_is_scheduled)
