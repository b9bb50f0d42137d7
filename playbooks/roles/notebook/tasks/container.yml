- name: compare the running notebook with its token and files
  notebook_container:
    mounts: ${cluster_notebook_mounts}
    # A container with the work in it is replaced after that is copied.
    only_with: ${bool(notebook_keep_files)?then(cluster_mounts.files, cluster_mounts.token).target}
    token_file: ${bool(jupyter_authentication)?then(cluster_token_file, omit)}
