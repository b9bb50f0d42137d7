- name: compare the running notebook with its token and files
  notebook_container:
    mounts: ${cluster_notebook_mounts}
    # A container with the work in it is replaced after that is copied.
    only_with: ${bool(notebook_keep_files)?then(cluster_mounts.files, cluster_mounts.token).target}
    renewed: ${(new_token?size == ansible_play_hosts?size)?then([cluster_token_file], [])}
    restored: ${new_token?seq_contains(inventory_hostname)?then([cluster_token_file], [])}
  vars:
    new_token: ${ansible_play_hosts?filter(host -> ansible_check_mode && ((hostvars[host].cluster_token.changed)!false))}
