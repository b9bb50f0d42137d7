# docker_daemon compares daemon.json and the process, but takes the unit's command line as it finds it.
- name: check the flags of dockerd
  unit_drop_ins:
    name: docker
    host: ${inventory_hostname}
    accepted: ${cluster_accepted_drop_ins}
    variables: DOCKER_OPTS
    packaged: true
    # The unit of another vendor's docker belongs to the host.
    repair: ${bool(cluster_repair_flags) && ((docker_source.stdout)!"") != "other"}
  register: docker_flags
