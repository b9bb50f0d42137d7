# Replaces all keys of etcd with those of a backup of etcd-backup.yml. The cluster may be broken, and the hosts may be new.
#
#     plumb apply playbooks/etcd-restore.yml -e etcd_backup_file=$PWD/etcd.tar.gz -e etcd_restore=yes
#
# The backup is verified before any member stops. The current data stays on each host, as DATA_DIR.removed-TIME.

- import_playbook: alone.yml

- name: restore etcd
  hosts: etcd
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - import_role: {name: etcd, tasks_from: restore}

- import_playbook: etcd-clients.yml
