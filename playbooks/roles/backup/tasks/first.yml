- name: make the first backup
  first_backup:
    directory: ${backup_dir}/generations
    unit_file: ${backup_unit_file}
    password_file: ${backup_schedule_password_path}
    host: ${inventory_hostname}
    moved_away: ${backup_moved_away}
  timeout: 86400
  when: bool(backup_is_scheduled)

- name: warn of a schedule without effect
  preflight:
    warnings: ["No backup is made, because notebook_keep_files is false or a writable volume of the notebook turns it off. Back up that volume yourself, and set backup_schedule: ''"]
  when: "!bool(notebook_keep_files)"
