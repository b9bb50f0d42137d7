# Saves the notebook's files, the keys of etcd and the cluster's secrets in one encrypted file on the control machine. The cluster keeps
# running.
#
#     plumb apply playbooks/backup.yml -e backup_file=$PWD/cluster.gpg -e backup_password_file=$HOME/backup-password

- name: back up the cluster
  hosts: docker
  gather_facts: false
  tasks:
    - import_role: {name: backup}
