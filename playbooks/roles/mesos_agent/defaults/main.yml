# curl queries the agent's state.
mesos_agent_packages: [curl]
mesos_agent_address: ${cluster_own_address}
mesos_agent_hostname: ${inventory_hostname}
mesos_agent_attributes: {}
mesos_agent_resources: ''
# The services need only docker. ClusterD's own containerizer aborts on cgroup v1.
mesos_agent_containerizers: ${bool(mesos_from_package)?then("docker", "docker,mesos")}
mesos_agent_flags: ${mesos_agent_default_flags}
# The timeout leaves docker time to pull an image.
mesos_agent_default_flags: {executor_registration_timeout: 5mins}
mesos_agent_package_flags:
  # ClusterD's support for systemd requires /sys/fs/cgroup/systemd, which cgroup v2 does not have. The unit keeps the executors instead.
  systemd_enable_support: 'false'
  # Its executor for docker crashes without these two. The directory is empty.
  network_cni_config_dir: /var/lib/mesos/cni
  network_cni_plugins_dir: /var/lib/mesos/cni
mesos_agent_secrets_dir: /etc/mesos/agent-secrets
mesos_agent_authentication_flags:
  credential: ${mesos_agent_secrets_dir}/own.json
  http_credentials: ${mesos_agent_secrets_dir}/accepted.json
  authenticate_http_readonly: 'true'
  authenticate_http_readwrite: 'true'
  # Each executor listens on a random port and authenticates nobody. Only its agent must reach it.
  executor_environment_variables: '{"LIBPROCESS_IP":"127.0.0.1"}'
mesos_agent_work_dir: /var/lib/mesos/agent
mesos_agent_settings_file: /etc/mesos/agent.env
mesos_agent_unit_file: /etc/systemd/system/mesos-agent.service
mesos_allow_agent_id_change: false
mesos_agent_patience: 60
