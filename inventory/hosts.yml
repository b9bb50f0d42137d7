# Three hosts for runs in this checkout; "plumb init --cluster" writes a project of your own. The hosts of `plumb lab up` are in lab.yml.
#
#     ./plumb check playbooks/cluster.yml -i inventory/hosts.yml
#     ./plumb up -i inventory/hosts.yml

cluster:
  children:
    # An odd number of members. Host names become member names: do not change them once the cluster exists.
    etcd:
      hosts:
        node0:
        node1:
        node2:
    docker:
      hosts:
        node0:
        node1:
        node2:
    zookeeper:
      hosts:
        node0:
        node1:
        node2:
    mesos_master:
      hosts:
        node0:
        node1:
        node2:
    mesos_agent:
      hosts:
        node0:
        node1:
        node2:
    # One host only: its scheduler stores the id of the framework.
    mesos_framework:
      hosts:
        node0:
    proxy:
      hosts:
        node0:
        node1:
        node2:
  hosts:
    # plumb connects to ansible_host. The hosts reach each other there too, so it must be an address, not a name; if they
    # use a different address among themselves, set it as cluster_address.
    node0:
      ansible_host: 192.168.199.108
    node1:
      ansible_host: 192.168.199.109
    node2:
      ansible_host: 192.168.199.110
      # cluster_address: 10.0.0.110
  vars:
    # The login user, its key, and whether it uses sudo. If sudo needs a password, run plumb with -K.
    ansible_user: admin
    # ansible_ssh_private_key_file: ~/.ssh/id_ed25519
    ansible_become: true

    # mesos: etcd, docker 20.10, Calico and Mesos, on Debian 12. swarm: docker's own swarm, on Debian 12 or 13.
    stack: mesos

    # Only for the stack mesos: the digest of calicoctl, and the package of ClusterD, which continues Apache Mesos. See docs/cluster.md.
    # calicoctl_checksum: sha256:DIGITS
    # mesos_package_file: /path/to/aventer-mesos.deb

    # The notebook requires a token; only the hosts above reach the ports of the cluster; etcd and Mesos require credentials.
    jupyter_authentication: true
    cluster_firewall: true
    etcd_tls: true
    mesos_authentication: true
    # Whether the hosts can use public addresses among themselves.
    cluster_allow_public: false

    # Port 8888 serves HTTPS, with a certificate of the cluster's own CA unless you name yours.
    http_proxy_tls: true
    # http_proxy_tls_certificate: /path/to/fullchain.pem
    # http_proxy_tls_key: /path/to/key.pem
    # The port is meant for everybody: plumb status tries it, and playbooks/firewall.yml leaves it open, like the ways between the hosts.
    http_proxy_public: true
    firewall_admit_cluster: true

    # Each container keeps three log files of this size.
    container_log_megabytes: 10

    # The notebook's image, more packages from PyPI, and its memory in megabytes: auto is nearly half of the smallest host's.
    base_image: debian:12.12
    jupyter_version: 7.6.3
    jupyter_packages: []
    # jupyter_index_url: https://mirror.example.com/simple
    jupyter_memory: auto

    # Each host runs a container to which the notebook can log in: ssh ssh-node0
    ssh_containers: true

    # A drop-in that overrides a unit of the cluster, or a further member of etcd, fails an apply. A drained node of the swarm is activated again.
    cluster_refuse_drop_ins: true
    # A closed port between the hosts, or a source that fails, stops the first run before any change.
    preflight_strict: true
    etcd_refuse_other_members: true
    swarm_availability: active
    # Flags that somebody adds to a daemon, routes that are not declared, and a pulled image that differs between hosts are repaired.
    cluster_repair_flags: true
    http_proxy_exclusive: true
    container_images_identical: true
