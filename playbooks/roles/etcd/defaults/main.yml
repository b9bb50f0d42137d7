# Variables of the role etcd with their defaults. Override them in the inventory or with -e.
# `plumb doc etcd_member` describes the arguments behind them.

# Debian 12 provides 3.4. The role needs the v2 API, which etcd 3.6 removed.
etcd_packages: [etcd-server, etcd-client]

# The member's name, and the address at which the other members and the clients reach it. Must be an address, not a host
# name: etcd compares URLs as text. If the other hosts reach this host at a different address than plumb does, set
# cluster_address (see inventory/hosts.yml).
etcd_name: ${inventory_hostname}
etcd_address: ${cluster_own_address}

# Keeps clusters apart that must never mix. Read only by members that have no data yet.
etcd_cluster_token: etcd-cluster-hw5

# Not the package's /var/lib/etcd/default: data that an unconfigured etcd wrote there does not belong to this cluster.
etcd_data_dir: /var/lib/etcd/cluster

# absent removes the host's member from the cluster and moves its data aside. Keep the host in the group until that is done.
etcd_state: present
# Whether members that are not in the inventory are removed as well.
etcd_prune: false
# Whether such a member fails the run at its end. Otherwise one that does not run causes a warning.
etcd_refuse_other_members: false

# Additional etcd settings as environment variables, for example {ETCD_AUTO_COMPACTION_RETENTION: 1h}.
etcd_settings: {}

# For etcd_tls. The files are in /etc/etcd/tls; see `plumb doc etcd_certificates`.
# How many days a new certificate is valid, and how many days before its end an apply renews it.
etcd_tls_days: 730
etcd_tls_renew_days: 90

# Timeout in seconds for a member to become healthy.
etcd_patience: 60

# Risky actions that need explicit permission; see `plumb doc etcd_member`. Do not leave them enabled.
etcd_allow_data_reset: false
etcd_allow_new_ca: false
etcd_allow_even: ${cluster_allow_even}
etcd_allow_single: false
etcd_recover_from: ''
etcd_accept_data_loss: false
