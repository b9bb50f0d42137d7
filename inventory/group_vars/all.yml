# Variables of the whole cluster. Each role documents its own variables in its defaults/main.yml; those that roles share, such
# as the ports, are in roles/cluster.

# Identifies this cluster; clusters that must never mix need different tokens. Read only when the cluster is bootstrapped.
etcd_cluster_token: etcd-cluster-hw5

# The addresses of containers.
container_cidr: 192.0.2.0/24

# The address of the Jupyter container: the notebook listens on it, and the proxy forwards to it.
jupyter_address: 192.0.2.100
jupyter_port: 8888

# The network between containers of different hosts: calico (routed) or weave (an overlay; slower, any topology).
network_provider: calico

# The docker network that spans all hosts.
container_network: ${network_provider}

# The image of Jupyter; see roles/images.
jupyter_image: jupyter:latest

# The agents that may run Jupyter: all but the first, so that the proxy on the first host has to use the container network.
# If the container fails, Mesos starts it on another of these. If its host is lost, Calico still reserves the address for it: then run
# `plumb apply`, which releases it (calico_fixed_addresses).
jupyter_hosts: ${groups.mesos_agent?filter(host -> host != groups.mesos_agent?sort?first)}
