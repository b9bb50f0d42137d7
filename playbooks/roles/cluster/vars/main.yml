# What follows from the inventory.

cluster_hosts: >-
  ${unique(flatten(["etcd", "docker", "zookeeper", "mesos_master", "mesos_agent", "mesos_framework", "proxy"]
  ?map(group -> groups[group]![])))?sort}
# By host, the address at which the others reach it.
cluster_addresses: >-
  ${items2dict(groups.all?map(host -> {"key": host, "value": hostvars[host].cluster_address!hostvars[host].ansible_host!host}))}
cluster_own_address: ${cluster_address!ansible_host}

# Ports that the programs do not let the playbooks choose.
cluster_fixed_ports: {bgp: 179, swarm: 2377, vxlan: 4789, weave: 6783, weave_datapath: 6784, gossip: 7946}

# The hosts that must have a member of etcd, including those that --limit excludes.
etcd_member_hosts: ${(groups.etcd![])?filter(member -> ((hostvars[member].etcd_state)!"present") == "present")}
# The members that a host without one uses.
cluster_remote_etcd: >-
  ${etcd_member_hosts?filter(member -> !etcd_member_hosts?seq_contains(inventory_hostname))
  ?map(member -> (hostvars[member].etcd_address!cluster_addresses[member]) + ":" + (hostvars[member].etcd_client_port!etcd_client_port))}

# A line of a unit, followed by the files that it reads. With their digests, a file that only has a new time restarts nothing.
cluster_note_digests: ExecStartPre=-+/bin/sh -c 'umask 077; sha256sum -- "$$@" >/run/%n.sha256 2>/dev/null; true' sh

# By unit, how the names of the environment variables begin that its daemon reads as flags.
cluster_flag_variables: >-
  ${{etcd_unit: "ETCD_", "docker": "DOCKER_OPTS", "zookeeper": "JAVA_TOOL_OPTIONS|_JAVA_OPTIONS|JDK_JAVA_OPTIONS",
  "mesos-master": "MESOS_|LIBPROCESS_", "mesos-agent": "MESOS_|LIBPROCESS_", "http-proxy": "CONFIGPROXY_|NODE_OPTIONS",
  "mesos-scheduler": "", "notebook-sync": "", "jupyter-relay": ""}}

cluster_defaults_marker: /etc/plumb-cluster-defaults
cluster_filter_marker: /etc/plumb-firewall

# The programs for which the hosts get the lab's stand-ins.
cluster_stand_ins: >-
  ${[[network_provider?cap_first, (network_provider == "weave")?then(weave_url, calicoctl_url)], ["Mesos", mesos_master_url]]
  ?filter(program -> stack == "mesos" && program[1]?contains("/lab/stand-ins/"))?map(program -> program[0])}

cluster_login_profile: /etc/profile.d/plumb-cluster.sh
cluster_login_directory: /usr/local/lib/plumb-login

# Empty, or with a slash only at its start.
cluster_notebook_path: ${jupyter_base_url?ensure_starts_with("/")?remove_ending("/")}

cluster_proxy_pem: /etc/http-proxy/server.pem
cluster_proxy_ca: /etc/http-proxy/ca.crt

cluster_secrets_dir: /etc/plumb-cluster
cluster_token_file: ${cluster_secrets_dir}/jupyter-token

cluster_notebook_command: /usr/local/sbin/notebook-files
cluster_notebook_home: /home/${container_user}
# A function would render each service as a whole, and so make many tasks wait for the size of the hosts' memory.
cluster_notebook_volumes: >-
  ${flatten((groups.mesos_framework![])?map(host -> (hostvars[host].mesos_services![])
  ?filter(service -> (service.ip!"") == (jupyter_address!"none"))?map(service -> service.volumes![])))}

# What containers mount, in both stacks.
cluster_mounts:
  token: {source: "${cluster_token_file}", target: /run/secrets/jupyter-token, readonly: true}
  files: {source: "${notebook_dir}/files", target: "${cluster_notebook_home}", readonly: false}
  history: {source: "${notebook_dir}/history", target: /srv/earlier-versions, readonly: true}
  gate: {source: "${notebook_dir}/gate", target: /run/notebook-files, readonly: true}
  ssh_client: {source: "${cluster_secrets_dir}/ssh-client", target: /etc/ssh/ssh_config.d, readonly: true}
  ssh_server: {source: "${cluster_secrets_dir}/ssh-server", target: /etc/ssh/sshd_config.d, readonly: true}
cluster_notebook_uses:
  token: ${jupyter_authentication}
  files: ${notebook_keep_files}
  history: ${notebook_keep_files}
  gate: ${notebook_keep_files}
  ssh_client: ${ssh_containers}
cluster_notebook_mounts: ${cluster_notebook_uses?keys?filter(name -> bool(cluster_notebook_uses[name]))?map(name -> cluster_mounts[name])}

# In megabytes. A step of 256 hides the few that a new kernel takes or frees. Preflight reads the services before any memory is known.
cluster_notebook_memory: >-
  ${(jupyter_memory?string == "auto")?then([512, ((((cluster_host_memories?min)!0) / 2 - 128) / 256)?floor * 256]?max, int(jupyter_memory))}
cluster_host_memories: ${cluster_hosts?filter(host -> hostvars[host].notebook_host_memory??)?map(host -> hostvars[host].notebook_host_memory)}

# Any answer counts: only a notebook that hangs is replaced.
cluster_notebook_health:
  command: curl -q --silent --noproxy '*' --max-time 10 --output /dev/null http://${notebook_listen_address}:${jupyter_port}/api
  interval: 15
  timeout: 15
  grace_period: 180
  failures: ${int(notebook_health_failures)}

cluster_ssh_hosts: ${(groups[(stack == "swarm")?then("docker", "mesos_agent")]![])?sort}
# Their addresses follow the notebook's. The swarm chooses others.
cluster_ssh_containers: >-
  ${cluster_ssh_hosts?map(host -> {"host": host, "name": "ssh-" + host?replace(".", "-"), "ip": jupyter_address?keep_before_last(".") + "."
  + (jupyter_address?keep_after_last(".")?number + 1 + cluster_ssh_hosts?seq_index_of(host))})}

cluster_service_names: >-
  ${["jupyter", "jupyter-relay"] + bool(ssh_containers)?then(cluster_ssh_containers?map(ssh -> ssh.name), [])
  + flatten((groups.mesos_framework![])?map(host -> (hostvars[host].mesos_services![])?map(service -> service.name)))}
cluster_service_addresses: ${flatten((groups.mesos_framework![])?map(host -> (hostvars[host].mesos_services![])?map(service -> service.ip!"")))}

mesos_archive_pattern: '.*[.](tar|t[gxb]z).*'
