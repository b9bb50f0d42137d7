# Replaces all keys of etcd with those of a backup of etcd-backup.yml. The cluster may be broken, and the hosts may be new.
#
#     ./plumb apply playbooks/etcd-restore.yml -e etcd_backup_file=$PWD/etcd.tar.gz -e etcd_restore=yes
#
# The backup is verified before any member stops. The current data stays on each host, as DATA_DIR.removed-TIME.

- name: restore etcd
  hosts: etcd
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - import_role: {name: etcd, tasks_from: restore}

# Docker and Calico watch etcd from an index that the restored cluster has not reached. Calico restarts with dockerd.
- name: reconnect the clients of etcd
  hosts: etcd:~docker$
  gather_facts: false
  serial: 1
  tasks:
    - name: find a running dockerd
      stat:
        path: /run/docker.pid
      register: docker_pid_file

    - name: restart dockerd
      service:
        name: docker
        state: restarted
      when: group_names?seq_contains("docker") && docker_pid_file.stat.exists
