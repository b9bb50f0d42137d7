- name: remove the cluster's secrets
  file:
    path: /etc/plumb-cluster
    state: absent
