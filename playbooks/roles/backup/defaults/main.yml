backup_file: ''
backup_password_file: ''
backup_password: ${backup_password_file?has_content?then(file(backup_password_file), "")}
backup_dir: /var/backups/plumb-cluster
backup_schedule_password: ''
