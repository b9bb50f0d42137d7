# The hosts of the cluster. Do not change the names of the hosts once it exists.
# After an edit, "plumb up -C" shows the changes and "plumb up" makes them. playbooks/README.md shows the settings that you can add to vars.

cluster:
  children:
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
    mesos_framework:
      hosts:
        node0:
    proxy:
      hosts:
        node0:
        node1:
        node2:
  hosts:
    # plumb connects to ansible_host. If the hosts reach each other at another address, set it as cluster_address.
    node0:
      ansible_host: 192.168.199.108
    node1:
      ansible_host: 192.168.199.109
    node2:
      ansible_host: 192.168.199.110
  vars:
    # The login user, its key, and whether it uses sudo. If sudo needs a password, run plumb with -K.
    ansible_user: admin
    # ansible_ssh_private_key_file: ~/.ssh/id_ed25519
    ansible_become: true

    # etcd, docker 20.10, Calico and Mesos, on Debian 12. Another stack needs a teardown first.
    stack: mesos
    # Keeps this cluster apart from others. Read only when it is founded.
    # etcd_cluster_token: a-name-of-your-own
    # The package of ClusterD, which continues Apache Mesos, and the digest of calicoctl.
    # mesos_package_file: /path/to/aventer-mesos.deb
    # calicoctl_checksum: sha256:DIGITS

    # The versions in the images. templates/jupyter/Dockerfile.ftl takes lines of your own.
    base_image: debian:12.12
    jupyter_version: 7.6.3
