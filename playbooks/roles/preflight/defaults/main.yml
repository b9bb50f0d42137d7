# Variables of the role preflight, which checks the hosts before a run changes anything. Override them in
# inventory/group_vars/all.yml or with -e. The defaults behind an exclamation mark repeat those of the respective roles.

preflight_swarm: ${(stack!"mesos") == "swarm"}
# The groups of this host that the stack uses.
preflight_groups: ${preflight_swarm?then(group_names?filter(group -> group == "docker" || group == "proxy"), group_names)}
preflight_store: ${preflight_groups?seq_contains("docker") && !preflight_swarm}
preflight_calico: ${preflight_store && preflight_network == "calico"}

# The systems that the roles work on, as ID and VERSION_ID of /etc/os-release. Only Debian 12 has a docker with a cluster store.
preflight_systems: >-
  ${preflight_store?then(["debian 12"],
  (preflight_groups?seq_contains("docker") || preflight_groups?seq_contains("etcd"))?then(["debian 12", "debian 13"], ["debian", "ubuntu"]))}

# The releases of calicoctl and calico/node 1.1.3 exist for amd64 only.
preflight_architectures: ${(preflight_calico && preflight_calicoctl_url?starts_with("https://github.com/projectcalico/"))?then(["x86_64"], [])}

# Docker from other vendors, which the role docker would replace or start a second time.
preflight_docker_packages: ${(docker_packages!["docker.io"])?map(package -> package?keep_before("="))}
preflight_conflicts: >-
  ${preflight_store?then(["docker-ce", "moby-engine", "podman-docker", "/snap/bin/docker", "/usr/local/bin/dockerd"]
  ?filter(other -> !preflight_docker_packages?seq_contains(other)), [])}

# Calico's Felix exits if the filter of reverse paths is loose (2).
preflight_sysctl: >-
  ${preflight_calico?then({"net.ipv4.conf.all.rp_filter": ["1", "0"]}, {})}

# Whether to refuse hosts with a packet filter that drops what no rule accepts.
preflight_packet_filter: true

preflight_alternative: >-
  ${preflight_swarm?then("To try another system, add it to preflight_systems.",
  "Or set stack: swarm, which works with the current docker of Debian 12 and 13 on any architecture; see docs/cluster.md.")}

# Maximum difference between the clocks of the hosts, in seconds.
preflight_clocks_within: 10

# Free space in MiB required for images and data.
preflight_space: >-
  ${combine({"/var/lib": 512}, preflight_groups?seq_contains("docker")?then({"/var/lib/docker": 1024}, {}))}

# Kernel features that containers and their networks need. Calico uses the legacy tables of iptables. Agents of Apache Mesos do not start
# on cgroup v2, Debian 12's default; those of ClusterD do.
preflight_mesos_package: ${(mesos_package_file!"")?has_content || (mesos_package_url!"")?has_content || (mesos_package_repository!{})?has_content}
preflight_kernel: >-
  ${preflight_groups?seq_contains("docker")?then(["overlay", "bridge", "veth"] + preflight_swarm?then(["vxlan"], []), [])
  + preflight_calico?then(["ip_tables", "ip_set"], [])
  + (preflight_groups?seq_contains("mesos_agent") && !(mesos_agent_on_cgroup_v2!false) && !preflight_mesos_package)?then(["cgroup/cpu"], [])}

# Docker 23.0 removed the cluster store, etcd 3.6 the v2 API. A version in docker_packages decides instead of apt's candidate.
preflight_docker_pins: ${(docker_packages![])?filter(package -> package?matches("docker([.]io|-ce)=.*"))}
preflight_packages: >-
  ${combine(
  (preflight_store && !preflight_docker_pins?has_content)?then(
  {preflight_docker_packages?seq_contains("docker-ce")?then("docker-ce", "docker.io"): "23"}, {}),
  preflight_groups?seq_contains("etcd")?then({"etcd-server": "3.6"}, {}))}

preflight_network: ${network_provider!"calico"}
preflight_jupyter_from: ${jupyter_from!"pip"}
preflight_address: ${cluster_address!ansible_host}

# Ports, each with the unit that may use it.
preflight_ports: >-
  ${combine(
  preflight_groups?seq_contains("etcd")?then({"" + (etcd_client_port!2379): (etcd_unit!"etcd"), "" + (etcd_peer_port!2380): (etcd_unit!"etcd")}, {}),
  preflight_store?then((preflight_network == "weave")?then({"6783": "docker"}, {"179": "docker"}), {}),
  preflight_groups?seq_contains("docker")?then({"7946": "docker"} + preflight_swarm?then({"2377": "docker"}, {}), {}),
  preflight_groups?seq_contains("zookeeper")?then({"" + (zookeeper_client_port!2181): "zookeeper",
  "" + (zookeeper_peer_port!2888): "zookeeper", "" + (zookeeper_election_port!3888): "zookeeper"}, {}),
  preflight_groups?seq_contains("mesos_master")?then({"" + (mesos_master_port!5050): "mesos-master"}, {}),
  preflight_groups?seq_contains("mesos_agent")?then({"" + (mesos_agent_port!5051): "mesos-agent"}, {}),
  preflight_groups?seq_contains("proxy")?then({"" + (http_proxy_port!8888): "http-proxy", "" + (http_proxy_api_port!8001): "http-proxy"}, {}))}

preflight_calicoctl_url: ${calicoctl_url!"https://github.com/projectcalico/calicoctl/releases/download/v1.1.3/calicoctl"}
preflight_weave_url: ${weave_url!"https://github.com/weaveworks/weave/releases/download/v1.9.8/weave"}
preflight_npm_url: ${(http_proxy_registry!"https://registry.npmjs.org/")?remove_ending("/")}/configurable-http-proxy
preflight_pip_url: https://pypi.org/simple/jupyter/

preflight_downloads: >-
  ${preflight_store?then((preflight_network == "weave")?then(
  [{"url": preflight_weave_url, "dest": (weave!"/usr/local/bin/weave"), "checksum": (weave_checksum!"")}],
  [{"url": preflight_calicoctl_url, "dest": (calicoctl!"/usr/local/bin/calicoctl"), "checksum": (calicoctl_checksum!"")}]), [])
  + (preflight_groups?seq_contains("docker") && preflight_jupyter_from == "pip")?then(
  [{"url": preflight_pip_url, "dest": "/var/lib/docker/image"}], [])
  + (preflight_groups?seq_contains("mesos_master") && (mesos_master_url!"")?has_content)?then([{"url": mesos_master_url,
  "dest": mesos_master_url?matches(r".*[.](tar|t[gxb]z).*")?then("/var/lib/mesos/mesos-master.archive",
  mesos_master_program!"/usr/local/sbin/mesos-master"), "checksum": (mesos_master_checksum!"")}], [])
  + (preflight_groups?seq_contains("mesos_agent") && (mesos_agent_url!"")?has_content)?then([{"url": mesos_agent_url,
  "dest": mesos_agent_url?matches(r".*[.](tar|t[gxb]z).*")?then("/var/lib/mesos/mesos-agent.archive",
  mesos_agent_program!"/usr/local/sbin/mesos-agent"), "checksum": (mesos_agent_checksum!"")}], [])
  + ((preflight_groups?seq_contains("mesos_master") || preflight_groups?seq_contains("mesos_agent")) && (mesos_package_url!"")?has_content)?then(
  [{"url": mesos_package_url, "dest": "/var/lib/mesos/aventer-mesos.deb", "checksum": (mesos_package_checksum!"")}], [])
  + preflight_groups?seq_contains("proxy")?then([{"url": preflight_npm_url,
  "dest": "/usr/local/lib/node_modules/configurable-http-proxy/package.json",
  "holds": '"version": "' + (http_proxy_version!"5.1.0") + '"'}], [])}

# Variables without a default, and values that cannot work.
preflight_no_mesos: >-
  No source of Mesos is set. Set mesos_package_repository, mesos_package_file, or mesos_package_url and mesos_package_checksum to the
  package of ClusterD, which continues Apache Mesos; see docs/cluster.md. Or set stack: swarm, which needs no download.
preflight_problems: >-
  ${[
  ["mesos", "swarm"]?seq_contains(stack!"mesos")?then("", "stack is \"" + stack + "\", but must be mesos or swarm."),
  (preflight_calico && !(calicoctl_checksum!"")?has_content)?then(
  "calicoctl_checksum is not set: the digest of calicoctl in the form sha256:DIGITS. To compute it, run on a trusted machine: curl -L "
  + preflight_calicoctl_url + " | sha256sum", ""),
  (preflight_store && preflight_network == "weave" && !(weave_checksum!"")?has_content)?then(
  "weave_checksum is not set: the digest of weave in the form sha256:DIGITS. To compute it, run on a trusted machine: curl -L "
  + preflight_weave_url + " | sha256sum", ""),
  (preflight_store && preflight_docker_pins?filter(package -> !package?matches(r".*=([0-9]+:)?(1?[0-9]|2[0-2])[.].*"))?has_content)?then(
  "docker_packages names a docker without a cluster store: 23.0 removed it. Name 20.10. " + preflight_alternative, ""),
  (preflight_groups?seq_contains("mesos_master") && !preflight_mesos_package && !(mesos_master_url!"")?has_content
  && (mesos_master_packages![])?size < 2)?then(preflight_no_mesos, ""),
  (preflight_groups?seq_contains("mesos_agent") && !preflight_mesos_package && !(mesos_agent_url!"")?has_content
  && (mesos_agent_packages![])?size < 2)?then(preflight_no_mesos, ""),
  (preflight_groups?seq_contains("mesos_master") && (mesos_master_url!"")?has_content && !(mesos_master_checksum!"")?has_content)?then(
  "mesos_master_checksum is not set: the digest of the file at mesos_master_url in the form sha256:DIGITS.", ""),
  (preflight_groups?seq_contains("mesos_agent") && (mesos_agent_url!"")?has_content && !(mesos_agent_checksum!"")?has_content)?then(
  "mesos_agent_checksum is not set: the digest of the file at mesos_agent_url in the form sha256:DIGITS.", ""),
  (!preflight_swarm && (mesos_package_url!"")?has_content && !(mesos_package_checksum!"")?has_content)?then(
  "mesos_package_checksum is not set: the digest of the file at mesos_package_url in the form sha256:DIGITS.", ""),
  (preflight_groups?seq_contains("proxy") && (http_proxy_token!"")?has_content && http_proxy_token?length < 16)?then(
  "http_proxy_token has fewer than 16 characters, so others could guess it and redirect requests. Remove it, and plumb generates one.",
  "")]
  + preflight_switches?keys?filter(name -> !preflight_switches[name]?string?matches("true|false|yes|no|on|off|1|0", "i"))
  ?map(name -> name + " is \"" + preflight_switches[name] + "\", but must be true or false.")}
# A misspelt value must not turn a protection off.
preflight_switches:
  jupyter_authentication: ${jupyter_authentication!false}
  cluster_firewall: ${cluster_firewall!false}
  etcd_tls: ${etcd_tls!false}
  mesos_authentication: ${mesos_authentication!false}

# An inventory that does not decide on a protection runs without it.
preflight_public_address: ${(cluster_allow_public??)?then(bool(cluster_allow_public)?then("allow", "refuse"), "warn")}
preflight_warnings: >-
  ${[
  (preflight_groups?seq_contains("docker") && !jupyter_authentication??)?then(
  "everybody who reaches a proxy can run commands in the notebook. Set jupyter_authentication: true, or false to accept that.", ""),
  (!cluster_firewall??)?then(
  "the ports of the cluster are open to the whole network. Set cluster_firewall: true, or false to accept that.", ""),
  (preflight_groups?seq_contains("etcd") && !etcd_tls??)?then(
  "everybody who reaches etcd can change its data. Set etcd_tls: true, or false to accept that.", ""),
  (preflight_groups?seq_contains("mesos_master") && !mesos_authentication??)?then(
  "everybody who reaches Mesos can run commands as root. Set mesos_authentication: true, or false to accept that.", "")]}
