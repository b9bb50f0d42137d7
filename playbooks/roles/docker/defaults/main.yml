# Defaults for docker. Override them in inventory/group_vars/docker.yml or with -e.

# Debian 12 has docker.io 20.10, the last version with a cluster store: 23.0 removed it. Recommended packages are not installed.
docker_packages: [docker.io]

# The address at which the other hosts reach this one; overlay networks use it.
docker_address: ${cluster_address!ansible_host}

# Each host uses its own etcd member; a host outside the group etcd uses all members.
docker_cluster_store: >-
  etcd://${((groups.etcd)![])?seq_contains(inventory_hostname)?then([], (groups.etcd)![])
  ?filter(member -> ((hostvars[member].etcd_state)!"present") == "present")
  ?map(member -> ((hostvars[member].etcd_address)!(hostvars[member].cluster_address)!hostvars[member].ansible_host)
  + ":" + ((hostvars[member].etcd_client_port)!2379))
  ?join(",", docker_address + ":" + (etcd_client_port!2379))}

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
  + bool(etcd_tls!false)?then(docker_cluster_store_tls, {}) + docker_settings}

docker_daemon_file: /etc/docker/daemon.json

# A docker with a cluster store cannot be in a swarm. With false, a host in a swarm is refused instead.
docker_leave_swarm: true
