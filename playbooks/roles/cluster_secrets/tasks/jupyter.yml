- import_tasks: directory.yml

# Readable, because the notebook's user reads it through a mount. On the host, the directory keeps others out.
- name: store the notebook's token
  cluster_secret:
    path: ${cluster_token_file}
    value: ${jupyter_token}
    hosts: ${groups.docker}
    readable: true
  register: cluster_token
