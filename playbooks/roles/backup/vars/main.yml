# The hosts that have all parts of a backup.
backup_hosts: ${(stack == "swarm")?then(groups.docker, intersect(etcd_member_hosts, groups.docker))}
backup_program: ${backup_dir}/cluster-archive
backup_environment:
  WORK: ${backup_dir}
  NOTEBOOKS: ${notebook_dir}
  SECRETS: ${cluster_secrets_dir}
  ETCD: ${(stack == "mesos")?then(etcd_backup_dir, "")}
  NOTEBOOK_UID: ${notebook_uid}

backup_is_scheduled: ${backup_schedule?has_content && bool(notebook_keep_files) && backup_hosts?seq_contains(inventory_hostname)}
backup_unit_file: /etc/systemd/system/plumb-backup.service
backup_timer_file: /etc/systemd/system/plumb-backup.timer
# Not among the cluster's secrets: a restore replaces those and a teardown removes them, while the backups stay.
backup_schedule_password_path: /etc/plumb-backup/password
