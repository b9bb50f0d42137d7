- name: create the directory of the cluster's secrets
  file:
    path: /etc/plumb-cluster
    state: directory
    mode: '0700'
    owner: root
    group: root
