# A part of both restores.
# Docker and Calico watch etcd from an index that the restored cluster has not reached. Calico restarts with dockerd.
- name: reconnect the clients of etcd
  hosts: ~(etcd|docker)$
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
