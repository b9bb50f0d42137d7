unsupported:
  docker_host, tls, tls_hostname, validate_certs, ca_path, client_cert, client_key, api_version, use_ssh_client: plumb runs the host's docker program. Set DOCKER_HOST, DOCKER_TLS_VERIFY and DOCKER_CERT_PATH in `environment`.
  timeout, debug: They belong to the API client of Ansible. Use the keyword `timeout`, and -vv.
  autolock_managers, ca_force_rotate, rotate_manager_token, rotate_worker_token, signing_ca_cert, signing_ca_key, node_cert_expiry, dispatcher_heartbeat_period, election_tick, heartbeat_tick, keep_old_snapshots, log_entries_for_slow_followers, snapshot_interval, task_history_retention_limit, labels, name: The module manages membership. Change the settings of a swarm with `docker swarm update`.
  node_id, state=remove: One task manages all members, by their hosts.
  actions, swarm_facts: "These keys are not returned: the module passes the tokens to the hosts itself."
