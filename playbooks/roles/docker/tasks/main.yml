# Before the package: a docker without a cluster store is not even installed.
- import_tasks: version.yml

- import_tasks: digests.yml

- name: start dockerd after etcd
  copy:
    dest: /etc/systemd/system/docker.service.d/plumb.conf
    content: |
      # Written by plumb. Has no effect on a host without etcd.
      [Unit]
      After=etcd.service
    mode: '0644'

# dockerd stops all containers at once. The network's plugin is one of them, so it could not release the addresses of the services,
# and no other host could run these. After a crash there is no MAINPID, and a request would start dockerd.
- name: stop the services before the network's plugin
  copy:
    dest: /etc/systemd/system/docker.service.d/plumb-addresses.conf
    content: |
      # Written by plumb.
      [Service]
      ExecStop=-/usr/bin/timeout 30 sh -c '[ -z "$$MAINPID" ] || docker ps --quiet --filter name=^mesos- | xargs -r docker stop'
    mode: '0644'

- name: install docker
  apt:
    name: ${docker_packages}
    update_cache: true
    install_recommends: false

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

- name: enable dockerd at boot
  service:
    name: docker
    enabled: true

# One host at a time: the next follows when dockerd answers and is connected to its store.
- name: configure and run dockerd
  docker_daemon:
    settings: ${docker_daemon}
    config_file: ${docker_daemon_file}
    leave_swarm: ${docker_leave_swarm}

- name: verify that containers can start
  docker_runtime: {}

- name: verify docker's packet filter rules
  docker_packet_filter: {config_file: "${docker_daemon_file}"}
  throttle: 1
