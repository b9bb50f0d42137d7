# Defaults that several roles share; each of them depends on this role. Override them in the inventory or with -e.
# meta/argument_specs.yml has the type and description of each setting of all roles.

# mesos or swarm; see docs/guide/cluster.md.
stack: mesos
# For the stack mesos: calico or weave.
network_provider: calico

# The protections. Each run warns of those that the inventory leaves at these defaults.
jupyter_authentication: false
cluster_firewall: false
etcd_tls: false
mesos_authentication: false

# Whether the proxies serve HTTPS instead of HTTP.
http_proxy_tls: false
# Your own certificate and its key: PEM files on the control machine. Without them, a CA of the cluster issues the certificates.
http_proxy_tls_certificate: ''
http_proxy_tls_key: ''
# Whether their port is meant to be open to everybody, as in a new project. `plumb status` then requires an answer, and firewall.yml admits it.
http_proxy_public: false

# How many megabytes of a container's output are kept in each of three files; 0 sets no limit.
container_log_megabytes: 0
# Whether that also holds beside other log-opts in docker_settings, as in a new project.
container_log_keep_limit: false

# When a task that plans for all hosts fails on one of them, the others continue.
plumb_isolate_failures: true

# Whether each host runs a container with an SSH server, to which the notebook can log in.
ssh_containers: false

# Drop-ins that may override settings of the cluster's units, by path.
cluster_accepted_drop_ins: []
# Whether another such drop-in is a difference that fails an apply on its host. Otherwise each run warns of it.
cluster_refuse_drop_ins: false
# Whether an apply disables flags that somebody has given a daemon of the cluster in another file, and restarts it. Otherwise each run warns.
cluster_repair_flags: false
# Services whose containers are paused on purpose.
cluster_paused_services: []
# Whether etcd, ZooKeeper and the Mesos masters may have an even number of members, which tolerates no more failures than one fewer.
cluster_allow_even: false

# ---- the container network

# The addresses of containers. playbooks/remove-network.yml prepares a running cluster for another range.
container_cidr: 192.0.2.0/24
# The docker network that spans all hosts, in the stack mesos.
container_network: ${network_provider}
# Further pools of Calico. With "network", a docker network of that name uses the pool. ipip and nat_outgoing are those of the first pool
# unless an entry has them.
#
#     - {cidr: 198.51.100.0/24, network: batch}
#     - {cidr: 203.0.113.0/24, nat_outgoing: false, disabled: true}
calico_pools: []
# Whether to remove pools that are not declared. A pool in use is never removed.
calico_only_pool: true

# ---- backups

# When each host makes a backup, as an event of systemd.time(7), such as daily or "Sun 03:00". Empty: never.
backup_schedule: ''
# How many of them each host keeps.
backup_generations: 7
# `plumb status` reports a last backup that is older. With 0, the limit follows from the schedule, and there is none without one.
backup_max_age_hours: 0
# Whether a job of yours moves them off the hosts, so that a missing file is no problem.
backup_moved_away: false

# ---- ports

etcd_client_port: 2379
etcd_peer_port: 2380
zookeeper_client_port: 2181
zookeeper_peer_port: 2888
zookeeper_election_port: 3888
mesos_master_port: 5050
mesos_agent_port: 5051
notebook_sync_port: 22000
http_proxy_port: 8888
# The proxy's API listens on 127.0.0.1 only.
http_proxy_api_port: 8001

# ---- the notebook

# The user in the images.
container_user: calico
ssh_image: ssh:latest
jupyter_image: jupyter:latest
# pip installs Jupyter from PyPI; debian installs the distribution's package, for hosts without access to PyPI.
jupyter_from: pip
# With pip, the version of the package "notebook"; the latest if it is empty. A new project sets it.
jupyter_version: ''
# A package index instead of PyPI, for the image and for "%pip install": https://mirror.example.com/simple.
jupyter_index_url: ''
# More packages from the same source: [pandas, "scipy==1.15.3"] with pip, [python3-pandas] with debian.
jupyter_packages: []
# Packages of the distribution, whatever the source of Jupyter is: [ffmpeg, build-essential].
jupyter_apt_packages: []
# The notebook's memory in megabytes, with all its kernels. auto, as in a new project, is nearly half of the smallest host's.
jupyter_memory: 512
# The cores that it may use, such as 1.5. With 0 it can use all of its host.
jupyter_cpus: 0
# The size of its /dev/shm, as a part of that memory; 50 in a new project. With 0, it has docker's 64 MB.
jupyter_shared_memory_percent: 0
# Whether an init process collects the background jobs that have ended, as in a new project. The swarm always has one.
jupyter_init: false
# Whether the file browser moves deleted files to the hidden .local/share/Trash, which nothing empties. A new project has no trash.
jupyter_trash: true
# In the stack mesos, the address of its container, which must be in container_cidr.
jupyter_address: 192.0.2.100
jupyter_port: 8888
# The path of its pages, such as /notebook.
jupyter_base_url: /
# The agents that may run it. Default: all but the first; all in a new project.
jupyter_hosts: ${(groups.mesos_agent![])?filter(host -> host != groups.mesos_agent?sort?first)}
# The address on which it listens in its container.
notebook_listen_address: ${jupyter_address}

# Whether the notebook's home directory is kept on all docker hosts. Default: true, unless mesos_services gives the notebook a writable
# volume, whose files belong to another user id than notebook_uid.
notebook_keep_files: ${stack == "swarm" || !cluster_notebook_volumes?filter(volume -> !volume?ends_with(":ro"))?has_content}
# The files are in its subdirectory "files". After a change, an apply moves them.
notebook_dir: /var/lib/plumb-notebooks
# The id of their owner and group, on the hosts and in the container.
notebook_uid: 28888
# A notebook is replaced when this many requests in a row, one every 15 seconds, get no answer.
notebook_health_failures: 4

# ---- programs

# Settings are written to /etc/etcd/UNIT.env. A second member on the same host needs a separate unit, ports and data directory.
etcd_unit: etcd
# Where etcd-backup.yml and etcd-restore.yml keep their files on the host.
etcd_backup_dir: /var/backups/etcd

# Debian 12 has docker.io 20.10, the last version with a cluster store: 23.0 removed it. Recommended packages are not installed.
docker_packages: [docker.io]
docker_daemon_file: /etc/docker/daemon.json

# The URL of calicoctl and the SHA-256 digest of the file. Calico publishes no digest for this release: download the file once,
# and take the output of `sha256sum`. That pins the file for all hosts and later runs, but does not prove where it came from.
calicoctl_url: https://github.com/projectcalico/calicoctl/releases/download/v1.1.3/calicoctl
calicoctl_checksum: ''
calicoctl: /usr/local/bin/calicoctl

# When to tunnel packets to other hosts: never, always, or cross-subnet. Without a tunnel, all hosts must be on one layer-2 network that
# does not check source addresses; most clouds do check them. A tunnel needs the kernel module ipip and IP protocol 4 between the hosts.
# With cross-subnet, each node detects its address and subnet with the method in calico_detection: on the interface that leads to
# another host, or interface=REGEX.
calico_ipip: never

# The URL of the program weave and its SHA-256 digest. `curl -L URL | sha256sum` prints the digest of a file you trust.
weave_url: https://github.com/weaveworks/weave/releases/download/v1.9.8/weave
weave_checksum: ''
weave: /usr/local/bin/weave

# Mesos comes from aventer-mesos, the package of ClusterD, which continues Apache Mesos. Set one source in the inventory,
# for masters and agents:
#
#     mesos_package_file: /home/me/aventer-mesos.deb     # on the control machine
#
#     mesos_package_url: https://files.example.com/aventer-mesos.deb
#     mesos_package_checksum: sha256:...
#
#     mesos_package_repository: {uris: https://apt.example.com, suites: bookworm, components: main, signed_by: URL or text of the key}
#     mesos_package_version: 1.11.0-0.9.0.debian12       # optional
mesos_package_file: ''
mesos_package_url: ''
mesos_package_checksum: ''
mesos_package_repository: {}
mesos_package_version: ''
mesos_from_package: ${mesos_package_repository?has_content || mesos_package_file?has_content || mesos_package_url?has_content}

# Instead of the package: the URL of the program and its digest, sha256:... A .tar.gz or other tar archive with helpers and libraries is
# unpacked; see roles/mesos_program/tasks/main.yml. Or leave both empty, and let mesos_master_packages install mesos_master_program.
mesos_master_url: ''
mesos_master_checksum: ''
mesos_master_program: ${bool(mesos_from_package)?then("/usr/bin", "/usr/local/sbin")}/mesos-master
mesos_prefix: /usr/local

# Instead of the package: the URL of the program or of an archive, and its digest, sha256:... Tasks in docker also need
# mesos-docker-executor in the directory that Mesos was built for, or in that of the flag launcher_dir: a program that needs helpers must
# come in an archive or from packages.
mesos_agent_url: ''
mesos_agent_checksum: ''
mesos_agent_program: ${bool(mesos_from_package)?then("/usr/bin", "/usr/local/sbin")}/mesos-agent
# Whether the program starts on cgroup v2, so that preflight does not require v1. ClusterD does, Apache Mesos does not.
mesos_agent_on_cgroup_v2: ${mesos_from_package}

# The ZooKeeper path where masters elect their leader and agents find it.
mesos_zk: >-
  zk://${groups.zookeeper?sort?map(host -> cluster_addresses[host] + ":" +
  zookeeper_client_port)?join(",")}/mesos

# configurable-http-proxy, from npm. Set http_proxy_registry to use another registry. This version supports Debian 12's node.js 18, and
# its role's files/package-lock.json fixes the versions and digests of its dependencies; another version gets the latest ones.
http_proxy_version: 5.1.0
http_proxy_registry: https://registry.npmjs.org/
# The token of the proxy's API; generated when empty.
http_proxy_token: ''

# Whether teardown.yml also removes the packages that were installed as dependencies.
teardown_autoremove: true
