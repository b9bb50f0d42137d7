# In place of:
#     docker swarm leave --force
#     dockerd --cluster-store etcd://ADDRESS:2379

# Before the package: a docker without a cluster store is not even installed.
- import_tasks: version.yml

- import_tasks: digests.yml

- import_tasks: unit.yml

- name: install docker
  apt:
    name: ${docker_packages}
    update_cache: true
    install_recommends: false
    # A dockerd that runs without its settings needs a restart, one host at a time. That is worth it for the user's own settings,
    # which can then be taken back. The daemons of other packages have no task that starts them.
    policy_rc_d: >-
      ${(docker_settings?has_content || hostvars[inventory_hostname].docker_daemon?? || docker_packages?join(" ") != "docker.io")?then(omit, 101)}

- import_tasks: repair_files.yml

- import_tasks: flags.yml

- name: enable dockerd at boot
  service:
    name: docker
    enabled: true

# docker_daemon, in defaults/main.yml, has the cluster store and docker_settings.
# One host at a time: the next follows when dockerd answers and is connected to its store.
- name: configure and run dockerd
  docker_daemon:
    settings: ${docker_daemon}
    config_file: ${docker_daemon_file}
    leave_swarm: ${docker_leave_swarm}
  register: docker_configured

- import_tasks: repair_runtime.yml
