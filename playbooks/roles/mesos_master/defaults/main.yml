# curl queries the master's state.
mesos_master_packages: [curl]
mesos_master_address: ${cluster_own_address}
mesos_master_hostname: ${inventory_hostname}
mesos_masters: ${groups.mesos_master?sort?map(host -> cluster_addresses[host])}
mesos_cluster: plumb
mesos_master_flags: {}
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
mesos_allow_registry_loss: false
mesos_master_patience: 60
