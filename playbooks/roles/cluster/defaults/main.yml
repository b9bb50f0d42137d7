# Defaults that several roles share; each of them depends on this role.
# meta/argument_specs.yml describes each setting of all roles, and docs/reference/cluster-settings.md is made from it.

stack: mesos
network_provider: calico
network_provider_exclusive: true

jupyter_authentication: true
cluster_firewall: true
etcd_tls: true
mesos_authentication: true
http_proxy_tls: true
http_proxy_tls_certificate: ''
http_proxy_tls_key: ''
http_proxy_public: true
cluster_allow_public: false
container_log_megabytes: 10

plumb_isolate_failures: true

ssh_containers: true

cluster_accepted_drop_ins: []
cluster_refuse_drop_ins: true
cluster_repair_flags: true
cluster_paused_services: []
cluster_allow_even: false
cluster_login_commands: true
etcd_refuse_other_members: true
preflight_strict: true

# ---- the container network
container_cidr: 192.0.2.0/24
container_network: ${network_provider}
# For example [{cidr: 198.51.100.0/24, network: batch}, {cidr: 203.0.113.0/24, nat_outgoing: false, disabled: true}].
calico_pools: []
calico_only_pool: true

# ---- backups
backup_schedule: daily
backup_generations: 7
backup_max_age_hours: 0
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
http_proxy_api_port: 8001

# ---- the notebook
container_user: calico
ssh_image: ssh:latest
jupyter_image: jupyter:latest
jupyter_from: pip
# "plumb init" pins it. As with base_image, another default would change the Python packages of a running notebook.
jupyter_version: ''
jupyter_index_url: ''
jupyter_packages: []
jupyter_apt_packages: []
jupyter_memory: auto
jupyter_cpus: 0
jupyter_shared_memory_percent: 50
jupyter_init: true
# Nothing empties the trash, and a deleted file is in earlier-versions.
jupyter_trash: ${!bool(notebook_keep_files)}
jupyter_address: 192.0.2.100
jupyter_port: 8888
jupyter_base_url: /
jupyter_hosts: ${groups.mesos_agent![]}
notebook_listen_address: ${jupyter_address}

# The files of a writable volume belong to another user id than notebook_uid.
notebook_keep_files: ${stack == "swarm" || !cluster_notebook_volumes?filter(volume -> !volume?ends_with(":ro"))?has_content}
notebook_dir: /var/lib/plumb-notebooks
notebook_uid: 28888
notebook_health_failures: 4

# ---- programs
# A second member on the same host needs a separate unit, ports and data directory.
etcd_unit: etcd
etcd_backup_dir: /var/backups/etcd

# Debian 12 has docker.io 20.10, the last version with a cluster store: 23.0 removed it. Recommended packages are not installed.
docker_packages: [docker.io]
docker_daemon_file: /etc/docker/daemon.json

# Calico publishes no digest for this release. Your own pins the file for all hosts and later runs, but does not prove where it came from.
calicoctl_url: https://github.com/projectcalico/calicoctl/releases/download/v1.1.3/calicoctl
calicoctl_checksum: ''
calicoctl: /usr/local/bin/calicoctl

# Without a tunnel, all hosts must be on one layer-2 network that does not check source addresses; most clouds do check them.
# A tunnel needs the kernel module ipip and IP protocol 4 between the hosts.
calico_ipip: never

weave_url: https://github.com/weaveworks/weave/releases/download/v1.9.8/weave
weave_checksum: ''
weave: /usr/local/bin/weave

# Set one source: a file, a URL with its checksum, or a repository.
mesos_package_file: ''
mesos_package_url: ''
mesos_package_checksum: ''
mesos_package_repository: {}
mesos_package_version: ''
mesos_from_package: ${mesos_package_repository?has_content || mesos_package_file?has_content || mesos_package_url?has_content}

# roles/mesos_program/tasks/main.yml describes archives. Or leave both empty, and let mesos_master_packages install mesos_master_program.
mesos_master_url: ''
mesos_master_checksum: ''
mesos_master_program: ${bool(mesos_from_package)?then("/usr/bin", "/usr/local/sbin")}/mesos-master
mesos_prefix: /usr/local

# Tasks in docker also need mesos-docker-executor in the directory that Mesos was built for, or in that of the flag launcher_dir.
mesos_agent_url: ''
mesos_agent_checksum: ''
mesos_agent_program: ${bool(mesos_from_package)?then("/usr/bin", "/usr/local/sbin")}/mesos-agent
# ClusterD does, Apache Mesos does not.
mesos_agent_on_cgroup_v2: ${mesos_from_package}
mesos_zk: >-
  zk://${groups.zookeeper?sort?map(host -> cluster_addresses[host] + ":" +
  zookeeper_client_port)?join(",")}/mesos

# It supports Debian 12's node.js 18, and http_proxy/files/package-lock.json fixes its dependencies; another version gets the latest ones.
http_proxy_version: 5.1.0
http_proxy_registry: https://registry.npmjs.org/
http_proxy_token: ''

teardown_autoremove: true
