# The hosts that have all parts of a backup.
backup_hosts: ${(stack == "swarm")?then(groups.docker, intersect(etcd_member_hosts, groups.docker))}
backup_program: ${backup_dir}/cluster-archive
backup_environment:
  WORK: ${backup_dir}
  NOTEBOOKS: ${notebook_dir}
  SECRETS: ${cluster_secrets_dir}
  ETCD: ${(stack == "mesos")?then(etcd_backup_dir, "")}
