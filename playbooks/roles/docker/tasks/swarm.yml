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

- import_tasks: flags.yml

- name: run dockerd
  service:
    name: docker
    state: started
    enabled: true

- import_tasks: digests.yml
  when: (docker_log_settings + docker_settings)?has_content

- name: configure dockerd
  docker_daemon:
    settings: ${docker_log_settings + docker_own_settings}
    config_file: ${docker_daemon_file}
  when: docker_settings?has_content
  register: docker_configured

# Without docker_settings, the file belongs to the host: its other settings and its choice of a driver stay.
- when: docker_log_settings?has_content && !docker_settings?has_content
  block:
    - name: read the settings of dockerd
      command:
        argv: [sh, -c, 'if [ -s "$0" ]; then cat -- "$0"; else echo {}; fi', "${docker_daemon_file}"]
      register: docker_file
      changed_when: false
      check_mode: false

    - name: limit the logs of containers
      docker_daemon:
        settings: '${present + {"log-opts": (present["log-opts"]!{}) + docker_log_settings["log-opts"]}}'
        config_file: ${docker_daemon_file}
      vars:
        present: ${from_json((docker_file.stdout)!"{}")}
      when: '["json-file", "local"]?seq_contains(present["log-driver"]!"json-file")'
      register: docker_logs_limited

- name: run dockerd with the flags of its unit
  docker_daemon:
    config_file: ${docker_daemon_file}
  when: >-
    bool(cluster_repair_flags) && docker_source.stdout != "other" && !docker_settings?has_content
    && !(docker_log_settings?has_content && ["json-file", "local"]?seq_contains(from_json((docker_file.stdout)!"{}")["log-driver"]!"json-file"))
  register: docker_restarted

- import_tasks: repair_runtime.yml
