  vars:
    # The login user, its key, and whether it uses sudo. If sudo needs a password, run plumb with -K.
    ansible_user: admin
    # ansible_ssh_private_key_file: ~/.ssh/id_ed25519
    ansible_become: true

@mesos
    # etcd, docker 20.10, Calico and Mesos, on Debian 12. Another stack needs a teardown first.
    stack: mesos
    # Keeps this cluster apart from others. Read only when it is founded.
    etcd_cluster_token: @TOKEN@
    # The package of ClusterD, which continues Apache Mesos, and the digest of calicoctl.
    # mesos_package_file: /path/to/aventer-mesos.deb
    # calicoctl_checksum: sha256:DIGITS
@swarm
    # docker's own swarm, on Debian 12 or 13, or Ubuntu 24.04 or 26.04. Another stack needs a teardown first.
    stack: swarm
    # A range that the hosts do not use, for its networks. Read only when it is founded.
    swarm_address_pool: @POOL@
@all

    # The versions in the images. templates/jupyter/Dockerfile.ftl takes lines of your own.
    base_image: debian:12.12
    jupyter_version: 7.6.3
