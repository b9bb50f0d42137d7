# Defaults for Mesos masters. Override them in inventory/group_vars/mesos_master.yml or with -e.

# Mesos comes from aventer-mesos, the package of ClusterD, which continues Apache Mesos. Set one source in inventory/group_vars/all.yml,
# for masters and agents:
#
#     mesos_package_file: /home/me/aventer-mesos.deb     # on the control machine
#
#     mesos_package_url: https://files.example.com/aventer-mesos.deb
#     mesos_package_checksum: sha256:...
#
#     mesos_package_repository: {uris: https://apt.example.com, suites: bookworm, components: main, signed_by: URL or text of the key}
#     mesos_package_version: 1.11.0-0.9.0.debian12       # optional
mesos_from_package: ${(mesos_package_repository!{})?has_content || (mesos_package_file!"")?has_content || (mesos_package_url!"")?has_content}

# Instead of the package: the URL of the program and its digest, sha256:... A .tar.gz or other tar archive with helpers and libraries is
# unpacked; see roles/mesos_program/tasks/main.yml. Or leave both empty, and let mesos_master_packages install mesos_master_program.
mesos_master_url: ''
mesos_master_checksum: ''
mesos_master_program: ${mesos_from_package?then("/usr/bin", "/usr/local/sbin")}/mesos-master
# curl queries the master's state.
mesos_master_packages: [curl]

mesos_master_address: ${cluster_address!ansible_host}
mesos_master_hostname: ${inventory_hostname}
mesos_master_port: 5050
mesos_masters: ${groups.mesos_master?sort?map(host -> hostvars[host].cluster_address!hostvars[host].ansible_host)}
mesos_cluster: plumb

# The ZooKeeper path where masters elect their leader and agents find it.
mesos_zk: >-
  zk://${groups.zookeeper?sort?map(host -> (hostvars[host].cluster_address!hostvars[host].ansible_host) + ":" +
  (zookeeper_client_port!2181))?join(",")}/mesos

# More flags by name, for example {agent_ping_timeout: 20secs}.
mesos_master_flags: {}

# With mesos_authentication: true, agents, frameworks and HTTP clients must log in as plumb with mesos_secret. Set both for all hosts.
mesos_master_secrets_dir: /etc/mesos/master-secrets
mesos_master_authentication_flags:
  credentials: ${mesos_master_secrets_dir}/accepted.json
  authenticate_agents: 'true'
  authenticate_frameworks: 'true'
  authenticate_http_frameworks: 'true'
  http_framework_authenticators: basic
  authenticate_http_readonly: 'true'
  authenticate_http_readwrite: 'true'

mesos_master_work_dir: /var/lib/mesos/master
mesos_master_settings_file: /etc/mesos/master.env
mesos_master_unit_file: /etc/systemd/system/mesos-master.service

# See `plumb doc mesos_master`.
mesos_allow_registry_loss: false
# How long to wait for a healthy master, in seconds.
mesos_master_patience: 60
