# Defaults for docker. Override them in the inventory or with -e.

# The address at which the other hosts reach this one; overlay networks use it.
docker_address: ${cluster_own_address}

# Each host uses its own etcd member; a host without one uses all members.
docker_cluster_store: etcd://${cluster_remote_etcd?join(",", docker_address + ":" + etcd_client_port)}

# With etcd_tls, the client certificate that the role etcd provides. dockerd is restarted after its renewal.
docker_cluster_store_tls:
  cluster-store-opts:
    kv.cacertfile: /etc/etcd/tls/ca.crt
    kv.certfile: /etc/etcd/tls/client.crt
    kv.keyfile: /etc/etcd/tls/client.key

# The address that the host registers in the store. Nothing listens on the port; the store just requires one.
docker_cluster_advertise: ${docker_address}:2375

# More keys of daemon.json, for example {log-driver: journald}. All settings go into that file and none on the command line,
# because dockerd does not start when a setting is in both. `-H fd://` stays in the package's unit, so do not set "hosts".
docker_settings: {}

docker_daemon: >-
  ${{"cluster-store": docker_cluster_store, "cluster-advertise": docker_cluster_advertise}
  + bool(etcd_tls)?then(docker_cluster_store_tls, {}) + docker_log_settings + docker_own_settings}

# A docker with a cluster store cannot be in a swarm. With false, a host in a swarm is refused instead.
docker_leave_swarm: true
