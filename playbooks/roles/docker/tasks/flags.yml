# docker_daemon compares daemon.json and the process, but takes the unit's command line as it finds it.
- name: check the flags of dockerd
  unit_drop_ins:
    name: docker
    host: ${inventory_hostname}
    accepted: ${cluster_accepted_drop_ins}
    variables: ${cluster_flag_variables.docker}
    packaged: true
    config_file: ${docker_daemon_file}
    needed_because: ${docker_settings?keys?filter(key -> ["hosts", "containerd"]?seq_contains(key))?map(key -> "docker_settings has " + key)}
    # The unit of another vendor's docker belongs to the host.
    repair: ${bool(cluster_repair_flags) && ((docker_source.stdout)!"") != "other"}
  register: docker_flags
