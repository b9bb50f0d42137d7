- name: remove the cluster's secrets
  file:
    path: ${cluster_secrets_dir}
    state: absent
