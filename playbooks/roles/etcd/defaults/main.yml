# Debian 12 provides 3.4. The role needs the v2 API, which etcd 3.6 removed.
etcd_packages: [etcd-server, etcd-client]
etcd_name: ${inventory_hostname}
# Not a host name: etcd compares URLs as text.
etcd_address: ${cluster_own_address}
etcd_cluster_token: etcd-cluster-hw5

# Not the package's /var/lib/etcd/default: data that an unconfigured etcd wrote there does not belong to this cluster.
etcd_data_dir: /var/lib/etcd/cluster
etcd_state: present
etcd_prune: false
etcd_settings: {}
etcd_tls_days: 730
etcd_tls_renew_days: 90
etcd_patience: 60

# Risky actions that need explicit permission; see `plumb doc etcd_member`. Do not leave them enabled.
etcd_allow_data_reset: false
etcd_allow_new_ca: false
etcd_allow_even: ${cluster_allow_even}
etcd_allow_single: false
etcd_recover_from: ''
etcd_accept_data_loss: false
