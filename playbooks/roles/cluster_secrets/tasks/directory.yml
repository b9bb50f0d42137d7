- name: create the directory of the cluster's secrets
  file:
    path: ${cluster_secrets_dir}
    state: directory
    mode: '0700'
    owner: root
    group: root
