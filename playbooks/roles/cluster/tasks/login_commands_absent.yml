- name: remove root's commands
  file: {path: "${item}", state: absent}
  loop: ["${cluster_login_profile}", "${cluster_login_directory}"]
