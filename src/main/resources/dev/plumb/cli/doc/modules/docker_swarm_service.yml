unsupported:
  docker_host, tls, tls_hostname, validate_certs, ca_path, client_cert, client_key, api_version, use_ssh_client: plumb runs the host's docker program. Set DOCKER_HOST, DOCKER_TLS_VERIFY and DOCKER_CERT_PATH in `environment`.
  timeout, debug: They belong to the API client of Ansible. Use the keyword `timeout`, and -vv.
  configs, secrets, dns_options, dns_search, env_files, hosts, sysctls, force_update, resolve_image, mode=replicated-job: They are not implemented. Use `docker service update`.
  changes, rebuilt, swarm_service: These keys are not returned.
examples: |
  - docker_swarm_service:
      name: web
      image: nginx:1.27
      replicas: 2
