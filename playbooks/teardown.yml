# Removes everything that cluster.yml sets up, in reverse order: services, Mesos, ZooKeeper, containers, images, networks, docker, etcd,
# with their data, packages and users. It requires a confirmation:
#
#     plumb apply playbooks/teardown.yml -e teardown=yes
#
# What stays:
# - the notebook's files, unless you pass -e teardown_notebooks=true;
# - packages that other programs may use: curl, gpg, iptables, libsasl2-modules, logrotate, openssh-client, openssl, python3, rsync,
#   socat and zstd. With -e teardown_autoremove=false, automatically installed packages stay too;
# - your packet filters and links;
# - the backups in /var/backups, their password in /etc/plumb-backup, and the time of the last one in /var/lib/plumb-cluster;
# - the journal, and plumb's record in /var/lib/plumb. That has copies of removed files, secrets included.

- name: confirm the teardown
  hosts: ~(etcd|docker|zookeeper|mesos_master|mesos_agent|mesos_framework|proxy)$
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: require -e teardown=yes
      assert:
        that: (teardown!"no")?string == "yes"
        fail_msg: >-
          This ends the cluster: it removes the services, the swarm, Mesos, ZooKeeper, docker with all of its containers, images and volumes, and etcd
          from these hosts, data included. To confirm, pass: -e teardown=yes

- name: end the scheduled backups
  hosts: docker
  gather_facts: false
  tasks:
    - import_role: {name: backup, tasks_from: absent}

- name: remove the HTTP proxy
  hosts: proxy
  gather_facts: false
  tasks:
    - import_role: {name: http_proxy, tasks_from: absent}

- name: keep the notebook's files
  hosts: docker
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - import_role: {name: notebook, tasks_from: rescue}
      vars: {notebook_is_replaced: true}
      when: "!bool(teardown_notebooks)"

- name: remove the swarm
  hosts: docker
  gather_facts: false
  tasks:
    - import_role: {name: swarm, tasks_from: absent}

# On all hosts, because the scheduler may have moved since the inventory was written.
- name: remove the Mesos framework
  hosts: ~(etcd|docker|zookeeper|mesos_master|mesos_agent|mesos_framework|proxy)$
  gather_facts: false
  tasks:
    - import_role: {name: mesos_service, tasks_from: absent}

- name: remove the Mesos agents
  hosts: ${groups.mesos_agent![]}
  gather_facts: false
  tasks:
    - import_role: {name: mesos_agent, tasks_from: absent}

- name: remove the Mesos masters
  hosts: ${groups.mesos_master![]}
  gather_facts: false
  tasks:
    - import_role: {name: mesos_master, tasks_from: absent}

- name: remove ZooKeeper
  hosts: ${groups.zookeeper![]}
  gather_facts: false
  tasks:
    - import_role: {name: zookeeper, tasks_from: absent}

- name: remove Weave
  hosts: docker
  gather_facts: false
  tasks:
    - import_role: {name: weave, tasks_from: absent}
      vars: {container_network: weave}

- name: remove Calico
  hosts: docker
  gather_facts: false
  tasks:
    - import_role: {name: calico, tasks_from: absent}
      vars: {container_network: calico}

- name: open the ports
  hosts: ~(etcd|docker|zookeeper|mesos_master|mesos_agent|mesos_framework|proxy)$
  gather_facts: false
  tasks:
    - import_role: {name: cluster_ports, tasks_from: absent}

- name: remove docker
  hosts: docker
  gather_facts: false
  tasks:
    - import_role: {name: docker, tasks_from: vendor}
    # A docker of another vendor stays, unless docker_packages names it.
    - import_role: {name: docker, tasks_from: absent}
      when: docker_source.stdout != "other" || !docker_packages?seq_contains("docker.io")

- name: remove etcd
  hosts: ${groups.etcd![]}
  gather_facts: false
  tasks:
    - import_role: {name: etcd, tasks_from: absent}

- name: remove the certificates of etcd's clients
  hosts: docker
  gather_facts: false
  tasks:
    - import_role: {name: etcd, tasks_from: client_absent}

- name: remove notebook-sync
  hosts: docker
  gather_facts: false
  tasks:
    - import_role: {name: notebook, tasks_from: absent}

- name: remove what all hosts share
  hosts: ~(etcd|docker|zookeeper|mesos_master|mesos_agent|mesos_framework|proxy)$
  gather_facts: false
  tasks:
    - import_role: {name: cluster_secrets, tasks_from: absent}
    - import_role: {name: cluster, tasks_from: login_commands_absent}
    - name: remove the mark of the defaults
      file: {path: "${cluster_defaults_marker}", state: absent}
    - name: remove the former files of the daemons
      file:
        path: /var/lib/plumb/daemons/${item[0]}.service${item[1]}
        state: absent
      loop: ${product([etcd_unit, "docker", "zookeeper", "mesos-master", "mesos-agent", "http-proxy"], ["", ".rejected"])}
    - name: reload systemd
      service:
        daemon_reload: true
