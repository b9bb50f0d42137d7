- name: verify the files of docker
  package_files: {name: '${docker_packages + ["containerd", "runc"]}'}

# apt does not restore their modes and owners once they are installed.
- name: restore modes and owners of the package's files
  file:
    path: ${item.path}
    mode: ${item.mode}
    owner: root
    group: root
  loop:
    - {path: /usr/sbin/dockerd, mode: '0755'}
    - {path: /usr/sbin/docker-proxy, mode: '0755'}
    - {path: /usr/bin/docker, mode: '0755'}
    - {path: /etc/default/docker, mode: '0644'}

- name: create the group of docker's socket
  group: {name: docker, system: true}

- name: verify docker's own files
  docker_state_files: {}
