# docker for the stack "swarm": any version from 20.10, without a cluster store. A docker of another vendor is used as it is.
- import_tasks: vendor.yml

# The swarm's modules send requests to dockerd with it.
- name: install curl
  apt:
    name: curl
    update_cache: true
    install_recommends: false

# From Debian 13 on, docker.io only recommends its client.
- name: install docker
  apt:
    name: ${docker_packages + (docker_source.stdout == "split")?then(["docker-cli"], [])}
    update_cache: true
    install_recommends: false
  when: docker_source.stdout != "other"

- name: verify the files of docker
  package_files: {name: '${docker_packages + ["docker-cli", "containerd", "runc"]}'}

- name: create the group of docker's socket
  group: {name: docker, system: true}
  when: docker_source.stdout != "other"

- name: verify docker's own files
  docker_state_files: {}

- name: run dockerd
  service:
    name: docker
    state: started
    enabled: true

- import_tasks: digests.yml
  when: docker_settings?has_content

- name: configure dockerd
  docker_daemon:
    settings: ${docker_settings}
    config_file: ${docker_daemon_file}
  when: docker_settings?has_content

- name: verify that containers can start
  docker_runtime: {}

- name: verify docker's packet filter rules
  docker_packet_filter: {config_file: "${docker_daemon_file}"}
  throttle: 1
