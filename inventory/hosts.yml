# The hosts of the cluster, and below them its settings. Do not change the names of the hosts once it exists.
# After an edit, "plumb up -C" shows the changes and "plumb up" makes them. playbooks/README.md shows where each setting acts.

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

    # ---- etcd: its members are the hosts of the group etcd

    # Keeps this cluster apart from others. Read only when it is founded.
    # etcd_cluster_token is in group_vars/all.yml.
    # For example {ETCD_AUTO_COMPACTION_RETENTION: 1h}.
    etcd_settings: {}
    etcd_tls: true
    # A member that is not in the group fails a run.
    etcd_refuse_other_members: true
    # In root's login shell, etcdctl and calicoctl need no address or certificate.
    # cluster_login_commands: true

    # ---- dockerd

    # Its flags, as keys of daemon.json: for example {max-concurrent-downloads: 5}.
    docker_settings: {}
    # Each container keeps three log files of this size, also beside other log-opts.
    container_log_megabytes: 10
    # container_log_keep_limit: true
    # The cluster store. Default: the host's own member of etcd, or all members for a host without one.
    # docker_cluster_store: etcd://10.0.0.1:2379

    # ---- the Calico node

    # calico (routed) or weave (an overlay; slower, any topology). Choose before the first run.
    # network_provider is in group_vars/all.yml.
    # network_provider_exclusive: true
    # calicoctl_checksum: sha256:DIGITS
    # calico_node_image: quay.io/calico/node:v1.1.3
    # always, on a network that checks source addresses, as most clouds do.
    # calico_ipip: never
    # More options of "calicoctl node run", for example {as: "64513"}.
    calico_node_options: {}
    # Each node has a BGP session with each other. false, if you have route reflectors.
    # calico_mesh: true

    # ---- IP pools

    # The first pool, and the notebook's address in it.
    # container_cidr is in group_vars/all.yml.
    # jupyter_address is in group_vars/all.yml.
    # Further pools, for example [{cidr: 198.51.100.0/24, network: batch}].
    calico_pools: []

    # ---- images

    base_image: debian:12.12
    # The notebook's version, and more packages from PyPI. templates/jupyter/Dockerfile.ftl takes lines of your own.
    jupyter_version: 7.6.3
    jupyter_packages: []
    # jupyter_index_url: https://mirror.example.com/simple
    # Further images, for example [{name: "redis:7"}, {name: "app:latest", build: {template: app/Dockerfile.ftl}}].
    container_images: []

    # ---- Mesos: its layout is the groups zookeeper, mesos_master, mesos_agent and mesos_framework

    # The package of ClusterD, which continues Apache Mesos.
    # mesos_package_file: /path/to/aventer-mesos.deb
    mesos_authentication: true
    # The agents that may run the notebook.
    # jupyter_hosts is in group_vars/all.yml.
    # playbooks/roles/mesos_service/defaults/main.yml has the keys of a service.
    # mesos_services is in group_vars/mesos_framework.yml.

    # ---- the notebook

    # It requires a token.
    jupyter_authentication: true
    # jupyter_base_url: /notebook
    # In megabytes: auto is nearly half of the smallest host's. A part of it can be shared memory.
    jupyter_memory: auto
    # jupyter_shared_memory_percent: 50
    # jupyter_init: true
    # A deleted file is in earlier-versions, so it needs no trash.
    # jupyter_trash: false
    # Where each host keeps its files. After a change, plumb up moves them.
    notebook_dir: /var/lib/plumb-notebooks
    # Each host runs a container to which the notebook can log in: ssh ssh-node0
    ssh_containers: true

    # ---- backups, which each host keeps in /var/backups/plumb-cluster/generations

    # backup_schedule: daily
    backup_generations: 7

    # ---- access

    # Port 8888 serves HTTPS, with a certificate of the cluster's own CA unless you name yours.
    http_proxy_tls: true
    # http_proxy_tls_certificate: /path/to/fullchain.pem
    # http_proxy_tls_key: /path/to/key.pem
    # The port is meant for everybody: plumb status tries it, and firewall_http_only leaves it open.
    http_proxy_public: true
    # Only the hosts above reach the other ports, and they must use private addresses among themselves.
    cluster_firewall: true
    cluster_allow_public: false
    # A drop-in that overrides a unit of the cluster fails an apply.
    cluster_refuse_drop_ins: true
    # A closed port between the hosts, or a source that fails, stops the first run before any change.
    preflight_strict: true
    # Flags that somebody adds to a daemon, routes that are not declared, and a pulled image that differs between hosts are repaired.
    cluster_repair_flags: true
    http_proxy_exclusive: true
    container_images_identical: true

    # ---- packet filters

    # firewall_in_up: true
    # firewall_ipv6: true
    # firewall_refuse: [192.168.199.116]
    # firewall_drop_macs: ["ac:bc:32:d2:6d:b3"]
    # firewall_no_ping: [192.168.199.116]
    # Closes all ports but 80, SSH and the notebook's. The hosts still reach each other.
    # firewall_http_only: true
    firewall_admit_cluster: true

    # ---- links

    # links_in_up: true
    # links_bridge: br0
    # links_bridge_ports: [eth1, eth2]
    # links_namespaces: [{name: blue, address: 10.20.0.2/24}]
    # links_vlan: {id: 10, namespace: blue, address: 10.30.0.1/24, peer_address: 10.30.0.2/24}

    # ---- for -e stack=swarm

    swarm_availability: active
