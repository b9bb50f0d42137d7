- name: create the drop-in directory
  file:
    path: /etc/systemd/system/docker.service.d
    state: directory
    mode: '0755'

- name: let dockerd note the files that it starts with
  copy:
    dest: /etc/systemd/system/docker.service.d/plumb-digests.conf
    content: |
      # Written by plumb.
      [Service]
      ${cluster_note_digests} ${docker_daemon_file} ${docker_cluster_store_tls["cluster-store-opts"]?values?join(" ")}
    mode: '0644'
