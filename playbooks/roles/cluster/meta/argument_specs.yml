# The settings of the cluster: the type and description of each, and of the keys within it. Each run checks the inventory against them,
# "plumb schema --inventory" prints them for editors, and docs/reference/cluster-settings.md is made from them. docs/guide/variables.md explains the keys.
# The defaults are in each role's defaults/main.yml.
argument_specs:
  plumb_inventory:
    options:
      # ---- The stack and its protections
      stack: {type: str, choices: [mesos, swarm], description: "The stack. Another one needs a teardown first."}
      cluster_address: {type: str, description: "The address at which the other hosts reach this one, if that is not ansible_host."}
      cluster_allow_public: {type: bool, description: "Whether the hosts may reach each other on public addresses."}
      cluster_allow_even: {type: bool, description: "Whether etcd, ZooKeeper and the Mesos masters may have an even number of members."}
      cluster_firewall: {type: bool, description: "Whether only the cluster's hosts reach its internal ports."}
      cluster_trusted: {type: list, elements: str, description: "Further addresses or networks that reach the closed ports and the containers."}
      cluster_accepted_drop_ins: {type: [list, str], description: "The paths of drop-ins that may override settings of the cluster's units."}
      cluster_refuse_drop_ins: {type: bool, description: "Whether another such drop-in fails an apply on its host. Otherwise each run warns of it."}
      cluster_repair_flags: {type: bool, description: "Whether an apply disables flags that a daemon has from another file, and restarts it. Otherwise each run warns of them."}
      cluster_paused_services: {type: list, elements: str, description: "Services whose containers may be paused. An apply resumes any other, and always the notebook."}
      cluster_login_commands: {type: bool, description: "Whether etcdctl and calicoctl find the cluster's etcd in root's login shell."}
      plumb_isolate_failures: {type: bool, description: "Whether the other hosts continue when a task that plans for all fails on one."}

      # ---- The notebook
      jupyter_authentication: {type: bool, description: "Whether the notebook requires a token."}
      jupyter_token: {type: str, description: "The notebook's token; generated if it is empty. Keep it in a vault."}
      jupyter_image: {type: str, description: "The name of the notebook's image."}
      jupyter_from: {type: str, choices: [pip, debian], description: "The source of Jupyter: PyPI, or the distribution's package."}
      jupyter_version: {type: str, description: "With pip, the version of the package notebook; the latest if it is empty."}
      jupyter_index_url: {type: str, description: "A package index instead of PyPI, for the image and for pip in the notebook."}
      jupyter_packages: {type: list, elements: str, description: "More packages for the notebook, from the source of Jupyter."}
      jupyter_apt_packages: {type: list, elements: str, description: "Packages of the distribution in the notebook's image."}
      jupyter_memory: {type: int, also: [auto], description: "The notebook's memory in megabytes, with all its kernels. auto is nearly half of the smallest host's."}
      jupyter_cpus: {type: float, description: "The cores that the notebook may use; 0 sets no limit."}
      jupyter_shared_memory_percent: {type: int, description: "The size of the notebook's /dev/shm, as a part of its memory; 0 leaves docker's 64 MB."}
      jupyter_init: {type: bool, description: "Whether an init process collects the notebook's background jobs. The swarm always has one."}
      jupyter_trash: {type: bool, description: "Whether the notebook's file browser moves deleted files to a trash."}
      jupyter_address: {type: str, description: "In the stack mesos, the address of the notebook's container, within container_cidr."}
      jupyter_port: {type: int, description: "The notebook's port in its container."}
      jupyter_base_url: {type: str, description: "The path of the notebook's pages. A change replaces its container."}
      jupyter_hosts: {type: list, elements: str, description: "The agents that may run the notebook."}
      notebook_keep_files: {type: bool, description: "Whether Jupyter's home directory is kept on all docker hosts (default: true, unless mesos_services gives it a writable volume)."}
      notebook_dir: {type: str, description: "The directory on each host whose subdirectory files has Jupyter's files. After a change, an apply moves them."}
      notebook_uid: {type: int, description: "The id of the owner and group of Jupyter's files."}
      notebook_sync_port: {type: int, description: "The port on which the hosts copy the files."}
      notebook_versions_days: {type: int, description: "How many days the history of the files reaches back; 0 is no limit."}
      notebook_history_size: {type: int, description: "The megabytes that earlier versions may take on each host."}
      notebook_health_failures: {type: int, description: "How many health checks in a row, one every 15 seconds, may fail before Jupyter is replaced."}
      notebook_patience: {type: duration, description: "How long an apply waits for the page, and for a copy that makes no progress."}
      notebook_url: {type: str, description: "The page, as seen from a host of the group proxy."}
      notebook_run_command: {type: str, description: "How you run a command on a host, for the hint at the end of a run."}

      # ---- Images and containers
      base_image: {type: str, description: "The base of the images: Debian or Ubuntu."}
      base_image_source: {type: str, choices: [pull, import, local], description: "The source of the base image. With local, the hosts must have it."}
      base_image_path: {type: str, description: "For import, the root file system on the host: a directory or a tar file."}
      container_user: {type: str, description: "The user in the images."}
      container_log_megabytes: {type: int, description: "The size of each of a container's three log files; 0 sets no limit."}
      container_images_identical: {type: bool, description: "Whether a host gets the others' copy of a pulled image if its own differs. Otherwise each run warns of that."}
      container_images:
        type: list
        elements: dict
        description: "Further images, which every host of the group docker gets."
        options:
          name: {type: str, required: true, description: "The image's name, with its tag."}
          build: {type: dict, description: "The argument build of the module docker_image. Without it, the image is pulled."}
      ssh_containers: {type: bool, description: "Whether each host runs a container to which the notebook can log in."}
      ssh_image: {type: str, description: "The name of their image."}
      ssh_password: {type: str, description: "The password of container_user in that image; empty disables it. Keep it in a vault."}

      # ---- Backups
      backup_schedule: {type: str, description: "When each host makes a backup, as a calendar event of systemd such as Sun 03:00; never if it is empty."}
      backup_generations: {type: int, description: "How many scheduled backups each host keeps."}
      backup_max_age_hours: {type: int, description: "The age from which plumb status reports the last backup; with 0 it follows from the schedule."}
      backup_moved_away: {type: bool, description: "Whether you move the scheduled backups off the hosts, so that a missing file is no problem."}
      backup_schedule_password: {type: str, description: "The password of the scheduled backups; generated if it is empty. Keep it in a vault."}
      backup_dir: {type: str, description: "Where a host packs, keeps and unpacks backups. It needs room for the notebook's files."}
      backup_file: {type: str, description: "For backup.yml and restore.yml, the absolute path of the backup on the control machine."}
      backup_password_file: {type: str, description: "The file on the control machine whose first line is its password."}
      backup_password: {type: str, description: "That password itself. Keep it in a vault."}

      # ---- The proxy
      http_proxy_port: {type: int, description: "The public port."}
      http_proxy_api_port: {type: int, description: "The port of the proxy's API on 127.0.0.1."}
      http_proxy_token: {type: str, description: "The token of that API; generated if it is empty."}
      http_proxy_default_target: {type: str, description: "The target of requests without a route."}
      http_proxy_routes: {type: dict, description: "More routes: the URL of a target by path prefix."}
      http_proxy_exclusive: {type: bool, description: "Whether to remove routes that are not declared."}
      http_proxy_public: {type: bool, description: "Whether the proxies' port is meant to be open to everybody. plumb status then requires an answer, and firewall_http_only admits the port."}
      http_proxy_tls: {type: bool, description: "Whether the proxies serve HTTPS instead of HTTP."}
      http_proxy_tls_certificate: {type: str, description: "Your own certificate, a PEM file on the control machine. Without it, the cluster's CA issues one."}
      http_proxy_tls_key: {type: str, description: "Its key, a PEM file without a password."}
      http_proxy_tls_names: {type: list, elements: str, description: "More names and addresses for the certificate that the cluster's CA issues."}
      http_proxy_tls_days: {type: int, description: "How many days a new certificate is valid."}
      http_proxy_tls_renew_days: {type: int, description: "How many days before its end an apply renews it."}
      http_proxy_version: {type: str, description: "The version of configurable-http-proxy."}
      http_proxy_registry: {type: str, description: "The URL of the npm registry."}
      http_proxy_packages: {type: [list, str], description: "The packages that the proxy needs."}
      http_proxy_npm_url: {type: str, description: "The URL of the npm that installs the proxy."}
      http_proxy_npm_checksum: {type: str, description: "Its digest, as sha256:DIGITS."}
      http_proxy_npm: {type: str, description: "Its path on the host."}
      http_proxy_env_file: {type: str, description: "The file with the API's token."}
      http_proxy_unit_file: {type: str, description: "The path of the proxy's unit."}

      # ---- dockerd
      docker_settings: {type: dict, description: "More keys of daemon.json."}
      docker_packages: {type: list, elements: str, description: "The packages of docker."}
      docker_address: {type: str, description: "The address at which the other hosts reach this dockerd."}
      docker_cluster_store: {type: str, description: "The URL of the cluster store."}
      docker_cluster_advertise: {type: str, description: "The address and port that the host registers in the store."}
      docker_daemon_file: {type: str, description: "The path of daemon.json."}
      docker_leave_swarm: {type: bool, description: "In the stack mesos, whether a host leaves its swarm. Otherwise it is refused."}

      # ---- The container network
      network_provider: {type: str, choices: [calico, weave], description: "In the stack mesos, the network between the containers."}
      network_provider_exclusive: {type: bool, description: "Whether a run is refused while the other provider runs on a host."}
      container_cidr: {type: str, description: "The addresses of containers. playbooks/remove-network.yml prepares a running cluster for another range."}
      container_network: {type: str, description: "In the stack mesos, the docker network that spans all hosts."}

      # ---- Calico
      calico_pools:
        type: list
        elements: dict
        description: "Further IP pools."
        options:
          cidr: {type: str, required: true, description: "The pool's addresses."}
          network: {type: str, description: "The name of a docker network that uses the pool."}
          ipip: {type: str, choices: [never, always, cross-subnet], also: [cross_subnet], description: "When to tunnel its packets (default: calico_ipip)."}
          nat_outgoing: {type: bool, description: "Whether its outgoing traffic gets the host's address (default: calico_nat_outgoing)."}
          disabled: {type: bool, description: "Whether the pool gives out no addresses."}
      calico_only_pool: {type: bool, description: "Whether to remove pools that are not declared. A pool in use is never removed."}
      calico_ipip: {type: str, choices: [never, always, cross-subnet], also: [cross_subnet], description: "When to tunnel packets to other hosts."}
      calico_routed: {type: bool, description: "Whether your routers have routes to the containers, so that no tunnel is needed."}
      calico_nat_outgoing: {type: bool, description: "Whether traffic that leaves the pools gets the host's address."}
      calico_ingress: {type: list, elements: dict, description: "The rules for packets to containers, as calicoctl prints them."}
      calico_egress: {type: list, elements: dict, description: "The rules for packets from containers."}
      calico_usage_reporting: {type: bool, description: "Whether Felix sends usage reports to Project Calico."}
      calico_node_image: {type: str, description: "The image of calico/node."}
      calico_node_archive: {type: str, description: "The path on the host of an archive of that image, for hosts without a registry."}
      calicoctl_url: {type: str, description: "The URL of calicoctl."}
      calicoctl_checksum: {type: str, description: "Its digest, as sha256:DIGITS."}
      calicoctl: {type: str, description: "Its path on the host."}
      calico_name: {type: str, description: "The node's name."}
      calico_address: {type: str, description: "The address at which other nodes reach it."}
      calico_detection: {type: str, description: "With cross-subnet, how a node detects its address and subnet: by default on the interface that leads to another host, or interface=REGEX."}
      calico_node_options:
        type: dict
        description: "More options of calicoctl node run. A change replaces the node's container."
        options:
          as: {type: [str, int], description: "The node's AS number."}
          ip6: {type: str, description: "Its IPv6 address, or autodetect."}
          ip6_autodetection_method: {type: str, description: "How it detects that address."}
          backend: {type: str, choices: [bird, gobgp, none], description: "The BGP daemon."}
          log_dir: {type: str, description: "The directory of its logs."}
          docker_networking_ifprefix: {type: str, description: "The prefix of interface names in containers."}
          use_docker_networking_container_labels: {type: bool, description: "Whether the labels of containers select policies."}
      calico_mesh: {type: bool, description: "Whether each node has a BGP session with each other."}
      calico_etcd_endpoints: {type: [list, str], description: "The URLs of Calico's datastore."}
      calico_fixed_addresses: {type: list, elements: str, description: "Addresses that containers request, which an apply releases after the loss of a host."}
      calico_alive_ports: {type: list, elements: int, description: "A host that answers on none of these ports is lost."}
      calico_patience: {type: duration, description: "How long to wait for a healthy node."}

      # ---- Weave
      weave_url: {type: str, description: "The URL of the program weave."}
      weave_checksum: {type: str, description: "Its digest, as sha256:DIGITS."}
      weave: {type: str, description: "Its path on the host."}
      weave_images: {type: [list, str], description: "The names of Weave's images, for hosts without a registry."}
      weave_archive: {type: str, description: "The path on the host of an archive of these images."}
      weave_nickname: {type: str, description: "The router's name."}
      weave_topology: {type: [str, dict], choices: [mesh, star, line], description: "The peers of each router, or a list of addresses by host. Only in a mesh do routers discover further peers."}
      weave_password: {type: str, description: "The password that routers need; it also encrypts packets. Keep it in a vault."}
      weave_trusted_subnets: {type: [list, str], description: "Networks in which packets are not encrypted."}
      weave_fixed_addresses: {type: list, elements: str, description: "Addresses that containers request, which an apply frees after the loss of a host."}
      weave_alive_ports: {type: list, elements: int, description: "A host that answers on none of these ports is lost."}
      weave_patience: {type: duration, description: "How long to wait until the routers agree on addresses."}

      # ---- etcd
      etcd_settings: {type: dict, description: "More settings, as environment variables."}
      etcd_tls: {type: bool, description: "Whether etcd requires TLS and client certificates."}
      etcd_tls_days: {type: int, description: "How many days a new certificate is valid."}
      etcd_tls_renew_days: {type: int, description: "How many days before its end an apply renews it."}
      etcd_cluster_token: {type: str, description: "Keeps this cluster apart from others. Only members without data read it."}
      etcd_name: {type: str, description: "The member's name."}
      etcd_address: {type: str, description: "The address at which members and clients reach it."}
      etcd_client_port: {type: int, description: "The port for clients."}
      etcd_peer_port: {type: int, description: "The port between members."}
      etcd_state: {type: str, choices: [present, absent], description: "absent removes the host's member, and moves its data aside. Keep the host in the group until that is done."}
      etcd_prune: {type: bool, description: "Whether to remove members that are not in the inventory."}
      etcd_refuse_other_members: {type: bool, description: "Whether such a member fails a run."}
      etcd_packages: {type: [list, str], description: "The packages of etcd."}
      etcd_unit: {type: str, description: "The name of its unit."}
      etcd_data_dir: {type: str, description: "Its data directory."}
      etcd_backup_dir: {type: str, description: "Where etcd-backup.yml and etcd-restore.yml keep their files on the host."}
      etcd_backup_file: {type: str, description: "For these playbooks, the backup on the control machine."}
      etcd_patience: {type: duration, description: "How long to wait for a healthy member."}
      etcd_allow_data_reset: {type: bool, description: "Permits moving aside data that belongs to no member, so that the host can rejoin."}
      etcd_allow_new_ca: {type: bool, description: "Permits a new CA although members have data."}
      etcd_allow_even: {type: bool, description: "Permits an even number of members."}
      etcd_allow_single: {type: bool, description: "Permits shrinking the cluster to one member."}
      etcd_recover_from: {type: str, description: "After the loss of the quorum, the member whose data continues the cluster."}
      etcd_accept_data_loss: {type: bool, description: "Confirms that recovery."}

      # ---- ZooKeeper
      zookeeper_settings: {type: dict, description: "More settings of zoo.cfg, which are added to zookeeper_default_settings. An empty mapping sets none of either."}
      zookeeper_default_settings:
        type: dict
        description: "The settings to which those are added."
        default_keys: [autopurge.purgeInterval]
        add_to: zookeeper_settings
      zookeeper_id: {type: int, description: "A server's id (default: its position among the sorted names)."}
      zookeeper_client_port: {type: int, description: "The port for clients."}
      zookeeper_peer_port: {type: int, description: "The port between servers."}
      zookeeper_election_port: {type: int, description: "The port for elections."}
      zookeeper_packages: {type: [list, str], description: "The packages of the server."}
      zookeeper_data_dir: {type: str, description: "Its data directory."}
      zookeeper_config: {type: str, description: "The path of zoo.cfg."}
      zookeeper_unit_file: {type: str, description: "The path of its unit."}
      zookeeper_java_opts: {type: str, description: "The options of its JVM."}
      zookeeper_log_level: {type: str, description: "The level of its log."}
      zookeeper_allow_membership_change: {type: bool, description: "Permits a change of the servers or their ids."}
      zookeeper_patience: {type: duration, description: "How long to wait until a server serves."}

      # ---- Mesos
      mesos_authentication: {type: bool, description: "Whether Mesos requires credentials."}
      mesos_secret: {type: str, description: "Their secret; generated if it is not set. Keep it in a vault."}
      mesos_cluster: {type: str, description: "The cluster's name."}
      mesos_zk: {type: str, description: "The ZooKeeper path where masters elect their leader."}
      mesos_package_file: {type: str, description: "The package of ClusterD on the control machine."}
      mesos_package_url: {type: str, description: "Or its URL."}
      mesos_package_checksum: {type: str, description: "The digest of that download, as sha256:DIGITS."}
      mesos_package_repository:
        type: dict
        description: "Or its repository."
        options:
          uris: {type: [list, str], required: true, description: "The repository's URL."}
          suites: {type: [list, str], required: true, description: "Its suite."}
          components: {type: [list, str], description: "Its components."}
          signed_by: {type: str, required: true, description: "The URL or text of its key."}
      mesos_package_version: {type: str, description: "The version from that repository; the latest if it is empty."}
      mesos_prefix: {type: str, description: "Where an archive of Mesos is unpacked."}
      mesos_master_flags: {type: dict, description: "More flags of the masters, by name."}
      mesos_master_address: {type: str, description: "The master's address."}
      mesos_master_hostname: {type: str, description: "The host name that others see."}
      mesos_master_port: {type: int, description: "Its port."}
      mesos_master_url: {type: str, description: "Instead of the package, the URL of the master's program or of an archive."}
      mesos_master_checksum: {type: str, description: "Its digest, as sha256:DIGITS."}
      mesos_master_program: {type: str, description: "The path of the master's program."}
      mesos_master_packages: {type: list, elements: str, description: "The packages that a master needs."}
      mesos_master_work_dir: {type: str, description: "Its working directory."}
      mesos_master_secrets_dir: {type: str, description: "The directory of its credentials."}
      mesos_master_settings_file: {type: str, description: "The path of its environment file."}
      mesos_master_unit_file: {type: str, description: "The path of its unit."}
      mesos_master_patience: {type: duration, description: "How long to wait for a healthy master."}
      mesos_allow_registry_loss: {type: bool, description: "Permits a change of the masters that loses their registry."}
      mesos_agent_flags: {type: dict, description: "More flags of the agents by name, which are added to mesos_agent_default_flags. An empty mapping sets none of either."}
      mesos_agent_default_flags:
        type: dict
        description: "The flags to which those are added."
        default_keys: [executor_registration_timeout]
        add_to: mesos_agent_flags
      mesos_agent_attributes: {type: dict, description: "Attributes that frameworks see. A change needs a new agent id."}
      mesos_agent_resources: {type: str, description: "The resources that an agent offers, such as cpus:4;mem:1024; detected if it is empty."}
      mesos_agent_containerizers: {type: str, description: "Its containerizers, separated by commas."}
      mesos_agent_address: {type: str, description: "The agent's address."}
      mesos_agent_hostname: {type: str, description: "The host name that others see."}
      mesos_agent_port: {type: int, description: "Its port."}
      mesos_agent_url: {type: str, description: "Instead of the package, the URL of the agent's program or of an archive."}
      mesos_agent_checksum: {type: str, description: "Its digest, as sha256:DIGITS."}
      mesos_agent_program: {type: str, description: "The path of the agent's program."}
      mesos_agent_on_cgroup_v2: {type: bool, description: "Whether that program starts on cgroup v2."}
      mesos_agent_packages: {type: list, elements: str, description: "The packages that an agent needs."}
      mesos_agent_work_dir: {type: str, description: "Its working directory."}
      mesos_agent_secrets_dir: {type: str, description: "The directory of its credentials."}
      mesos_agent_settings_file: {type: str, description: "The path of its environment file."}
      mesos_agent_unit_file: {type: str, description: "The path of its unit."}
      mesos_agent_patience: {type: duration, description: "How long to wait until an agent is registered."}
      mesos_allow_agent_id_change: {type: bool, description: "Permits a change that gives an agent a new id, which ends its tasks."}

      # ---- Services on Mesos
      mesos_services:
        type: list
        elements: dict
        description: "The services, one container each. A changed service is launched again, and a removed one is killed."
        options:
          name: {type: str, required: true, description: "The service's name."}
          image: {type: str, required: true, description: "Its image, which each host that may run it must have."}
          network: {type: str, description: "A docker network, or bridge, host or none (default: bridge)."}
          ip: {type: str, description: "A fixed address."}
          cpus: {type: float, description: "The cores that Mesos reserves (default: 0.1)."}
          mem: {type: float, description: "Its memory in megabytes (default: 128)."}
          command: {type: str, description: "A shell command (default: the image's)."}
          env: {type: dict, description: "Environment variables."}
          volumes: {type: list, elements: str, description: "Files or directories of the host, as for docker run --volume."}
          parameters: {type: dict, description: "More options of docker run by name, such as publish."}
          privileged: {type: bool, description: "Whether the container is privileged."}
          hosts: {type: [list, str], description: "The agents that may run it, by host name (default: all)."}
          attributes: {type: dict, description: "Attributes that the agent must have."}
          health:
            type: dict
            description: "A health check in the container."
            options:
              command: {type: str, required: true, description: "Its shell command."}
              interval: {type: float, description: "The seconds between two checks."}
              timeout: {type: float, description: "The seconds that one may take."}
              grace_period: {type: float, description: "The seconds after the start in which failures do not count."}
              failures: {type: int, description: "The failures in a row after which the container is replaced."}
      mesos_services_patience: {type: duration, description: "How long to wait until all services run."}
      mesos_relaunch_delay: {type: float, description: "The seconds before a service that ended is launched again."}
      mesos_framework_name: {type: str, description: "The framework's name."}
      mesos_framework_user: {type: str, description: "Its user."}
      mesos_framework_failover_timeout: {type: float, description: "The seconds that masters wait for a disconnected scheduler before they kill its tasks."}
      mesos_scheduler_packages: {type: [list, str], description: "The packages that the scheduler needs."}
      mesos_scheduler_program: {type: str, description: "The path of its program."}
      mesos_scheduler_config: {type: str, description: "The path of its list of services."}
      mesos_scheduler_state: {type: str, description: "The path of its state."}
      mesos_scheduler_unit_file: {type: str, description: "The path of its unit."}

      # ---- The swarm
      swarm_managers: {type: list, elements: str, description: "The managers: by default the group swarm_manager, else the docker hosts of mesos_master, else the first three. The other hosts of the group docker are workers."}
      swarm_address: {type: str, description: "The address at which the other nodes reach this one."}
      swarm_state: {type: str, choices: [present, absent], description: "absent takes the host out of the swarm."}
      swarm_availability: {type: str, choices: [active, pause, drain, keep], description: "The node's availability: drain moves the notebook away, pause admits no new task, and keep leaves it as it is."}
      swarm_prune: {type: bool, description: "Whether to remove nodes that are down and not in the group docker."}
      swarm_recover_from: {type: str, description: "After the loss of the quorum, the manager whose data continues the swarm."}
      swarm_network: {type: str, description: "The name of the overlay network."}
      swarm_subnet: {type: str, description: "Its addresses."}
      swarm_address_pool: {type: str, description: "The range from which a new swarm takes its ingress network; docker's 10.0.0.0/8 if it is empty."}
      swarm_jupyter_hosts: {type: list, elements: str, description: "The hosts that may run the notebook; all if it is empty."}
      swarm_timeout: {type: duration, description: "How long an apply waits for the notebook's container."}
      swarm_relay_port: {type: int, description: "The port on 127.0.0.1 that leads the proxy to the notebook."}
      swarm_relay_image: {type: str, description: "The name of the relay's image."}
      swarm_relay_unit_file: {type: str, description: "The path of the relay's unit."}

      # ---- Updates and the teardown
      update_hosts: {type: list, elements: str, description: "The hosts that update.yml updates. The others must be reachable too, so use this instead of --limit."}
      update_upgrade: {type: str, description: "The argument upgrade of the module apt: safe removes no package, full may."}
      update_patience: {type: int, description: "How many seconds to wait for a host and for the cluster to recover."}
      update_may_lose_files: {type: bool, description: "Whether to update although notebook_keep_files is false."}
      teardown_autoremove: {type: bool, description: "Whether teardown.yml also removes packages that were installed as dependencies."}
      teardown_notebooks: {type: bool, description: "Whether it deletes the notebook's files."}

      # ---- Packet filters
      firewall_refuse: {type: list, elements: str, description: "Addresses or networks whose packets are rejected."}
      firewall_drop_macs: {type: list, elements: str, description: "MAC addresses whose packets are dropped."}
      firewall_no_ping: {type: list, elements: str, description: "Addresses or networks whose pings are dropped."}
      firewall_http_only: {type: bool, description: "Whether to drop all packets but those of HTTP, SSH and the cluster's hosts."}
      firewall_http_ports: {type: [list, str], description: "The ports of HTTP."}
      firewall_ssh_port: {type: str, description: "The port of SSH."}
      firewall_managed_from: {type: list, elements: str, description: "The addresses or networks that reach it."}
      firewall_rules: {type: list, elements: dict, description: "More rules for IPv4, with the arguments of the module iptables."}
      firewall_ipv6_rules: {type: list, elements: dict, description: "More rules for IPv6, for which firewall_rules does not hold."}
      firewall_persist: {type: bool, description: "Whether the rules are restored at boot."}

      # ---- Links
      links_bridge: {type: str, description: "The name of a bridge; none if it is empty."}
      links_bridge_addresses: {type: [list, str], description: "Its addresses."}
      links_bridge_ports: {type: list, elements: str, description: "The host's links that become its ports."}
      links_bridge_stp: {type: bool, description: "Whether it uses the spanning tree protocol."}
      links_namespaces:
        type: list
        elements: dict
        description: "Network namespaces, each connected to the bridge by a veth pair."
        options:
          name: {type: str, required: true, description: "The namespace's name."}
          address: {type: str, required: true, description: "The address in it, with its prefix length."}
      links_vlan:
        type: dict
        description: "A VLAN on both ends of a namespace's veth pair."
        options:
          id: {type: int, required: true, description: "The VLAN's id."}
          namespace: {type: str, required: true, description: "The namespace."}
          address: {type: str, required: true, description: "The host's address."}
          peer_address: {type: str, required: true, description: "The address in the namespace."}
      links_forward: {type: bool, description: "Whether the host forwards packets between its links."}

      # ---- Preflight
      preflight_packet_filter: {type: bool, description: "Whether to refuse hosts whose packet filter drops what no rule accepts."}
      preflight_network: {type: bool, description: "Whether to test the ports between the hosts, and to compare the ranges of containers with their networks."}
      preflight_sources: {type: bool, description: "Whether to test the sources of packages and images."}
      preflight_strict: {type: bool, description: "Whether a finding about the network or the sources stops the first run. Otherwise it is a warning. update.yml then also stops for a stopped Calico node, a foreign member of etcd and a daemon that keeps failing."}
      preflight_clocks_within: {type: duration, description: "The greatest difference between the hosts' clocks."}
      preflight_systems: {type: [list, str], description: "The operating systems that are accepted."}
      preflight_architectures: {type: [list, str], description: "The architectures that are accepted."}
      preflight_conflicts: {type: [list, str], description: "Packages and files that a host must not have."}
      preflight_kernel: {type: [list, str], description: "The kernel features that a host needs."}
      preflight_sysctl: {type: dict, description: "The accepted values of kernel parameters, by name."}
      preflight_space: {type: dict, description: "The free megabytes that a host needs, by directory."}
      preflight_packages: {type: dict, description: "The first version that is too new, by package."}
      preflight_debian_url: {type: str, description: "The URL that tests the access to Debian's packages for the images."}

      # ---- Computed from the settings above, and so not in the reference
      stack_wanted: {type: str, choices: [mesos, swarm], description: "The stack that the hosts are about to get."}
      cluster_tcp_ports: {type: list, description: "The closed TCP ports."}
      cluster_udp_ports: {type: list, description: "The closed UDP ports."}
      cluster_random_ports: {type: list, description: "The closed ranges of ports that programs choose at random."}
      notebook_listen_address: {type: str, description: "The address on which Jupyter listens in its container."}
      docker_cluster_store_tls:
        type: dict
        description: "The keys of daemon.json for etcd_tls."
        default_keys: [cluster-store-opts]
        add_to: docker_settings
      docker_daemon:
        type: dict
        description: "In the stack mesos, all keys of daemon.json."
        default_keys: [cluster-store, cluster-advertise]
        add_to: docker_settings
      calico_others: {type: list, elements: str, description: "The names of the other nodes."}
      calico_other_addresses: {type: list, elements: str, description: "Their addresses."}
      weave_hosts: {type: list, elements: str, description: "The hosts with a router."}
      weave_neighbours: {type: list, elements: str, description: "The hosts to which this router connects."}
      weave_peers: {type: [list, str], description: "Their addresses."}
      zookeeper_own_id: {type: int, description: "The id that this server gets."}
      zookeeper_servers: {type: [list, str], description: "All servers, each as ID=ADDRESS."}
      mesos_from_package: {type: bool, description: "Whether Mesos comes from one of these sources."}
      mesos_masters: {type: [list, str], description: "The addresses of all masters."}
      mesos_master_authentication_flags:
        type: dict
        description: "Their flags for mesos_authentication."
        default_keys: [credentials, authenticate_agents, authenticate_frameworks, authenticate_http_frameworks, http_framework_authenticators, authenticate_http_readonly, authenticate_http_readwrite]
        add_to: mesos_master_flags
      mesos_agent_package_flags:
        type: dict
        description: "The flags that ClusterD's agent needs."
        default_keys: [systemd_enable_support, network_cni_config_dir, network_cni_plugins_dir]
        add_to: mesos_agent_flags
      mesos_agent_authentication_flags:
        type: dict
        description: "The agents' flags for mesos_authentication."
        default_keys: [credential, http_credentials, authenticate_http_readonly, authenticate_http_readwrite, executor_environment_variables]
        add_to: mesos_agent_flags
      mesos_framework_masters: {type: list, elements: str, description: "The masters, each as ADDRESS:PORT."}
      swarm_jupyter_limits:
        type: dict
        description: "The notebook's limits, as for the module docker_swarm_service. They replace jupyter_memory and jupyter_cpus."
        default_keys: [memory]
      preflight_ports: {type: dict, description: "The unit that may use a port, by port."}
      preflight_downloads: {type: [list, dict], description: "The downloads that are tried."}
      preflight_npm_url: {type: str, description: "The URL that tests the access to the npm registry."}
      preflight_pip_url: {type: str, description: "The URL that tests the access to the package index."}
      preflight_address: {type: str, description: "The address that the host must have."}
      preflight_public_address: {type: str, choices: [warn, allow, refuse], description: "What a public address causes."}
      preflight_groups: {type: list, elements: str, description: "The host's groups that the stack uses."}
      preflight_problems: {type: [list, str], description: "Problems of the settings, which stop a run."}
      preflight_warnings: {type: [list, str], description: "Warnings about the settings."}
      preflight_alternative: {type: str, description: "The advice for a host that cannot run the stack."}

      # Retired: the role upgrade refuses each value but the one that is the only behaviour now.
      container_log_keep_limit: &retired {type: [bool, str], description: "Has no effect."}
      firewall_in_up: *retired
      firewall_ipv6: *retired
      firewall_admit_cluster: *retired
      links_in_up: *retired
