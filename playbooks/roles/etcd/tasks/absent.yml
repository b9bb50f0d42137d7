# Dissolves the cluster and removes everything that tasks/main.yml installs, including data. To remove a single member, set
# etcd_state: absent instead.

# All members together; refused while the host of a member is unknown.
- name: dissolve the cluster
  etcd_member:
    name: ${etcd_name}
    peer_urls: http://${etcd_address}:${etcd_peer_port}
    client_urls: http://${etcd_address}:${etcd_client_port}
    data_dir: ${etcd_data_dir}
    token: ${etcd_cluster_token}
    unit: ${etcd_unit}
    state: absent
    allow_none: true

- name: remove the etcd packages
  apt:
    name: ${etcd_packages}
    state: absent
    purge: true
    autoremove: ${teardown_autoremove}

- name: remove the etcd files
  file:
    path: ${item}
    state: absent
  loop:
    - /etc/systemd/system/${etcd_unit}.service
    - /etc/systemd/system/etcd.service.d
    - /etc/etcd
    - ${etcd_data_dir}
    - /var/lib/etcd

- name: remove the etcd user
  user:
    name: etcd
    state: absent

- name: remove the etcd group
  group:
    name: etcd
    state: absent
