docker_address: ${cluster_own_address}
docker_cluster_store: etcd://${cluster_remote_etcd?join(",", docker_address + ":" + etcd_client_port)}
docker_cluster_store_tls:
  cluster-store-opts:
    kv.cacertfile: /etc/etcd/tls/ca.crt
    kv.certfile: /etc/etcd/tls/client.crt
    kv.keyfile: /etc/etcd/tls/client.key

# Nothing listens on the port; the store just requires one.
docker_cluster_advertise: ${docker_address}:2375

# dockerd does not start when a setting is on its command line too. `-H fd://` stays in the package's unit, so do not set "hosts".
docker_settings: {}
docker_daemon: >-
  ${{"cluster-store": docker_cluster_store, "cluster-advertise": docker_cluster_advertise}
  + bool(etcd_tls)?then(docker_cluster_store_tls, {}) + docker_own_settings}

# A docker with a cluster store cannot be in a swarm.
docker_leave_swarm: true
