# Asks dpkg rather than dockerd: ten times faster. Without docker, it finds the version that apt would install.
- name: find the docker version # noqa: risky-shell-pipe -- without a package, apt answers
  shell: |
    ask() { LC_ALL=C apt-cache policy docker.io; }
    dpkg-query -W -f '${r"${db:Status-Status} ${Version}"}\n' docker.io docker-ce 2>/dev/null | grep '^installed ' ||
      # Another apt, for example one left by a killed run, may change its files while they are read.
      ask 2>/dev/null || { sleep 3; ask; }
  register: docker_found
  changed_when: false
  check_mode: false

- name: require a docker with a cluster store
  assert:
    that: docker_major < 23
    fail_msg: >-
      docker ${docker_major} has no cluster store: 23.0 removed the options cluster-store and cluster-advertise, and
      networks that hosts share through etcd with them. This playbook needs docker 20.10, which Debian 12 packages as
      docker.io. Install that version, or remove ${inventory_hostname} from the group docker.
  vars:
    # 0 when the version is not known yet.
    docker_major: >-
      ${((docker_found.stdout?matches("(?:^installed|Candidate:) +(?:[0-9]+:)?([0-9]+)[.]", "m")[0]?groups[1])!"0")?number}
