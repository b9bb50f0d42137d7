# The defaults that the scripts read.
etcd_cluster_token: etcd-cluster-hw5
container_cidr: 192.0.2.0/24
jupyter_address: 192.0.2.100

# Not the first agent, so that the proxy which the scripts ask has to use the container network.
jupyter_hosts: ${groups.mesos_agent?filter(host -> host != groups.mesos_agent?sort?first)}
