# Saves all keys of etcd, those of the v2 API included, in a file on the control machine. The cluster keeps running.
#
#     plumb apply playbooks/etcd-backup.yml -e etcd_backup_file=$PWD/etcd.tar.gz
#
# It reads the first host of the group etcd; --limit chooses another.

- name: back up etcd
  hosts: etcd
  gather_facts: false
  tasks:
    - import_role: {name: etcd, tasks_from: backup}
      when: inventory_hostname == ansible_play_hosts_all?first
