- name: compare the copies of the notebook's files
  notebook_copy:
    program: ${cluster_notebook_command}
    hosts: ${ansible_play_hosts}
    patience: ${notebook_patience}
