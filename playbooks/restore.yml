# Brings up the cluster from a file of backup.yml. The hosts may be new.
#
#     plumb apply playbooks/restore.yml -e backup_file=$PWD/cluster.gpg -e backup_password_file=$HOME/backup-password -e restore=yes
#
# The backup replaces the secrets and the keys of etcd. Its notebook files are added to those that the hosts have.

- import_playbook: preflight.yml
- import_playbook: stack.yml
- import_playbook: alone.yml

- name: restore the files and secrets
  hosts: ~(etcd|docker|zookeeper|mesos_master|mesos_agent|mesos_framework|proxy)$
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - import_role: {name: backup, tasks_from: restore}

- import_playbook: ports.yml
- import_playbook: notebook-files.yml

- name: restore etcd
  hosts: ${groups.etcd![]}
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - import_role: {name: etcd, tasks_from: replace_data}
      when: restores_etcd

- import_playbook: etcd-clients.yml
  when: restores_etcd
- import_playbook: cluster.yml
