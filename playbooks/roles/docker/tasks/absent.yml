# Removes what tasks/main.yml sets up: docker with its images, containers, networks and volumes.
- name: check for dockerd
  stat:
    path: /lib/systemd/system/docker.service
  register: docker_program

# The socket first: a request to it starts dockerd again.
- name: stop dockerd
  service:
    name: ${item}
    state: stopped
    enabled: false
  loop: [docker.socket, docker.service, containerd.service]
  when: docker_program.stat.exists

# The rules of docker and of the container networks outlive them, in both packet filters of the kernel. All other rules stay, in their
# order; a policy DROP of FORWARD is docker's if its chains are in the table. Before the packages: iptables may be removed with them.
- name: remove the packet filter rules # noqa: risky-shell-pipe -- a table without its last line is not restored
  shell: |
    set -e
    for filter in ${docker_filters}; do
      for table in $($filter-save 2>/dev/null | sed -n 's/^[*]//p'); do
        rules=$($filter-save -t $table)
        printf '%s\n' "$rules" | grep -qE '${docker_rules}' || continue
        case $rules in *:DOCKER*) rules=$(printf '%s\n' "$rules" | sed '/^:FORWARD DROP/s/DROP/ACCEPT/') ;; esac
        printf '%s\n' "$rules" | grep -vE '${docker_rules}' | $filter-restore -w --table=$table
      done
    done
  args:
    onlyif: for filter in ${docker_filters}; do $filter-save 2>/dev/null; done | grep -qE '${docker_rules}'
  vars:
    docker_filters: iptables-nft iptables-legacy ip6tables-nft ip6tables-legacy
    docker_rules: DOCKER|docker0|docker_gwbridge|br-[0-9a-f]{12}|cali[-+]|plumb-calico|WEAVE|weave|--mark 0x20000/0x20000

# The container networks' roles have removed their files. The unit stays while it restores other rules.
- name: remove the unit that restores packet filter rules
  shell: |
    systemctl disable --now plumb-iptables.service
    rm /etc/systemd/system/plumb-iptables.service
    rmdir --ignore-fail-on-non-empty /etc/plumb/iptables /etc/plumb 2>/dev/null || true
  args:
    onlyif: test -e /etc/systemd/system/plumb-iptables.service && test -z "$(ls -A /etc/plumb/iptables 2>/dev/null)"

- name: remove the packages
  apt:
    name: ${docker_packages + (((docker_source.stdout)!"") == "split")?then(["docker-cli"], [])}
    state: absent
    purge: true
    autoremove: ${teardown_autoremove}

# The directory itself stays if it is a mount point.
- name: remove the data
  shell: |
    find /var/lib/docker -xdev -mindepth 1 -delete
    mountpoint -q /var/lib/docker || rmdir /var/lib/docker
  args:
    onlyif: test -d /var/lib/docker && { ! mountpoint -q /var/lib/docker || test -n "$(ls -A /var/lib/docker)"; }

# Network namespaces that docker keeps as mounts.
- name: unmount docker's namespaces # noqa: risky-shell-pipe -- xargs fails without input
  shell: findmnt -rno TARGET | grep '^/run/docker/' | xargs umount
  args:
    onlyif: findmnt -rno TARGET | grep -q '^/run/docker/'

- name: remove the files
  file:
    path: ${item}
    state: absent
  loop:
    - ${docker_daemon_file}
    - /etc/docker
    - /etc/systemd/system/docker.service.d
    - /etc/systemd/system/docker.service.wants
    - /var/lib/containerd
    # The Dockerfiles of the images, which can have secrets.
    - /var/lib/plumb/dockerfiles
    - /run/docker
    - /run/containerd

- name: remove the bridge
  network_link:
    name: docker0
    state: absent

- name: remove the group
  group:
    name: docker
    state: absent
