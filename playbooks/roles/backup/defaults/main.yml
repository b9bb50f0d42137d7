# Variables of backup.yml and restore.yml. roles/cluster/defaults/main.yml has the schedule.

# The backup on the control machine, with an absolute path.
backup_file: ''
# Its password: the first line of a file on the control machine, or a variable in a vault.
backup_password_file: ''
backup_password: ${backup_password_file?has_content?then(file(backup_password_file), "")}

# Where a host packs and unpacks it. It needs room for the notebook's files.
backup_dir: /var/backups/plumb-cluster

# The password of the scheduled backups, if you want to choose it. Keep it in a vault. Otherwise it is generated once, on the hosts.
backup_schedule_password: ''
