# What each part of the cluster needs on its hosts. "ports" are those of "unit"; "needs" names a variable that must be set.

preflight_swarm: ${stack == "swarm"}
preflight_has: '${items2dict(preflight_groups?map(group -> {"key": group, "value": true}))}'
preflight_store: ${preflight_has.docker?? && !preflight_swarm}
preflight_missing_groups: ${difference(["etcd", "docker", "zookeeper", "mesos_master", "mesos_agent", "mesos_framework", "proxy"], groups?keys)}
preflight_docker_names: ${docker_packages?map(package -> package?keep_before("="))}
preflight_docker_pins: ${docker_packages?filter(package -> package?matches("docker([.]io|-ce)=.*"))}

preflight_all_parts:
  # Only Debian 12 has a docker with a cluster store. The role docker would replace that of another vendor, or start a second one.
  - if: ${preflight_store}
    systems: [debian 12]
    conflicts: ${difference(["docker-ce", "moby-engine", "podman-docker", "/snap/bin/docker", "/usr/local/bin/dockerd"], preflight_docker_names)}

  # Docker 23.0 removed the cluster store. A version in docker_packages decides instead of apt's candidate.
  - if: ${preflight_store && !preflight_docker_pins?has_content}
    packages: '${{intersect(["docker-ce", "docker.io"], preflight_docker_names + ["docker.io"])?first: "23"}}'
  - if: ${preflight_store && preflight_docker_pins?filter(pin -> !pin?matches(r".*=([0-9]+:)?(1?[0-9]|2[0-2])[.].*"))?has_content}
    problem: "docker_packages names a docker without a cluster store: 23.0 removed it. Name 20.10. ${preflight_alternative}"

  # etcd 3.6 removed the v2 API.
  - if: ${preflight_has.etcd??}
    systems: &debian [debian 12, debian 13]
    packages: {etcd-server: '3.6'}
    unit: ${etcd_unit}
    ports: ["${etcd_client_port}", "${etcd_peer_port}"]

  - if: ${preflight_has.docker??}
    systems: *debian
    kernel: [overlay, bridge, veth]
    space: {/var/lib/docker: 1024}
    unit: docker
    ports: ["${cluster_fixed_ports.gossip}"]
  - if: ${preflight_has.docker?? && preflight_swarm}
    kernel: [vxlan]
    unit: docker
    ports: ["${cluster_fixed_ports.swarm}"]
  - if: ${preflight_has.docker?? && bool(notebook_keep_files)}
    unit: notebook-sync
    ports: ["${notebook_sync_port}"]

  # Calico uses the legacy tables of iptables, and its Felix exits if the filter of reverse paths is loose (2).
  - if: ${preflight_store && network_provider == "calico"}
    kernel: [ip_tables, ip_set]
    sysctl: {net.ipv4.conf.all.rp_filter: ['1', '0']}
    unit: docker
    ports: ["${cluster_fixed_ports.bgp}"]
    download: {url: "${calicoctl_url}", dest: "${calicoctl}", checksum: "${calicoctl_checksum}"}
    needs: calicoctl_checksum
  # Its releases exist for amd64 only.
  - if: ${preflight_store && network_provider == "calico" && calicoctl_url?starts_with("https://github.com/projectcalico/")}
    architectures: [x86_64]

  - if: ${preflight_store && network_provider == "weave"}
    unit: docker
    ports: ["${cluster_fixed_ports.weave}"]
    download: {url: "${weave_url}", dest: "${weave}", checksum: "${weave_checksum}"}
    needs: weave_checksum

  - if: ${preflight_has.docker?? && jupyter_from == "pip"}
    download: {url: "${preflight_pip_url}", dest: /var/lib/docker/image}

  - if: ${preflight_has.zookeeper??}
    unit: zookeeper
    ports: ["${zookeeper_client_port}", "${zookeeper_peer_port}", "${zookeeper_election_port}"]

  - if: ${preflight_has.mesos_master??}
    unit: mesos-master
    ports: ["${mesos_master_port}"]
  - if: ${preflight_has.mesos_master?? && mesos_master_url?has_content}
    download:
      url: ${mesos_master_url}
      dest: ${mesos_master_url?matches(mesos_archive_pattern)?then("/var/lib/mesos/mesos-master.archive", mesos_master_program)}
      checksum: ${mesos_master_checksum}
    needs: mesos_master_checksum
  - if: ${preflight_has.mesos_master?? && !bool(mesos_from_package) && !mesos_master_url?has_content && (mesos_master_packages![])?size < 2}
    problem: &no_mesos >-
      No source of Mesos is set. Set mesos_package_repository, mesos_package_file, or mesos_package_url and mesos_package_checksum to the
      package of ClusterD, which continues Apache Mesos; see docs/cluster.md. Or set stack: swarm, which needs no download.

  - if: ${preflight_has.mesos_agent??}
    unit: mesos-agent
    ports: ["${mesos_agent_port}"]
  - if: ${preflight_has.mesos_agent?? && mesos_agent_url?has_content}
    download:
      url: ${mesos_agent_url}
      dest: ${mesos_agent_url?matches(mesos_archive_pattern)?then("/var/lib/mesos/mesos-agent.archive", mesos_agent_program)}
      checksum: ${mesos_agent_checksum}
    needs: mesos_agent_checksum
  - if: ${preflight_has.mesos_agent?? && !bool(mesos_from_package) && !mesos_agent_url?has_content && (mesos_agent_packages![])?size < 2}
    problem: *no_mesos
  - if: ${preflight_has.mesos_agent?? && !bool(mesos_from_package) && !bool(mesos_agent_on_cgroup_v2)}
    kernel: [cgroup/cpu]

  - if: ${(preflight_has.mesos_master?? || preflight_has.mesos_agent??) && mesos_package_url?has_content}
    download: {url: "${mesos_package_url}", dest: /var/lib/mesos/aventer-mesos.deb, checksum: "${mesos_package_checksum}"}
    needs: mesos_package_checksum

  - if: ${preflight_has.proxy??}
    unit: http-proxy
    ports: ["${http_proxy_port}", "${http_proxy_api_port}"]
    download:
      url: ${preflight_npm_url}
      dest: /usr/local/lib/node_modules/configurable-http-proxy/package.json
      holds: '"version": "${http_proxy_version}"'
  - if: ${preflight_has.proxy?? && http_proxy_token?has_content && http_proxy_token?length < 16}
    problem: http_proxy_token has fewer than 16 characters, so others could guess it and redirect requests. Remove it, and plumb generates one.

  - if: ${preflight_has.proxy?? && http_proxy_tls_certificate?has_content && !hostvars[inventory_hostname].http_proxy_tls??}
    warning: "http_proxy_tls_certificate has no effect, and the proxy serves plain HTTP. Set http_proxy_tls: true."

  - if: ${stack == "mesos" && preflight_missing_groups?has_content}
    warning: The inventory lacks groups that the stack mesos needs, so their plays do nothing. Add ${preflight_missing_groups?join(", ")}.

  - if: ${!["mesos", "swarm"]?seq_contains(stack)}
    problem: stack is "${stack}", but must be mesos or swarm.

  - if: true
    systems: [debian, ubuntu]
    space: {/var/lib: 512}

  # An inventory that does not decide on a protection runs without it.
  - if: ${preflight_has.docker?? && !hostvars[inventory_hostname].jupyter_authentication??}
    warning: "everybody who reaches a proxy can run commands in the notebook. Set jupyter_authentication: true, or false to accept that."
  - if: ${!hostvars[inventory_hostname].cluster_firewall??}
    warning: "the ports of the cluster are open to the whole network. Set cluster_firewall: true, or false to accept that."
  - if: ${preflight_has.etcd?? && !hostvars[inventory_hostname].etcd_tls??}
    warning: "everybody who reaches etcd can change its data. Set etcd_tls: true, or false to accept that."
  - if: ${preflight_has.mesos_master?? && !hostvars[inventory_hostname].mesos_authentication??}
    warning: "everybody who reaches Mesos can run commands as root. Set mesos_authentication: true, or false to accept that."
  - if: ${preflight_has.docker?? && !bool(notebook_keep_files) && !hostvars[inventory_hostname].notebook_keep_files??}
    warning: "the notebook's files outside its own volumes end with its container. Set notebook_keep_files: true, or false to accept that."

preflight_parts: ${preflight_all_parts?filter(part -> part["if"])}

preflight_missing_digests: >-
  ${preflight_parts?filter(part -> part.needs?? && !part.download.checksum?has_content)?map(part -> part.needs
  + " is not set: the digest of the file in the form sha256:DIGITS. To compute it, run on a trusted machine: curl -L "
  + part.download.url + " | sha256sum")}

# A misspelt value must not turn a protection off.
preflight_switches:
  jupyter_authentication: ${jupyter_authentication}
  cluster_firewall: ${cluster_firewall}
  etcd_tls: ${etcd_tls}
  http_proxy_tls: ${http_proxy_tls}
  mesos_authentication: ${mesos_authentication}
  notebook_keep_files: ${notebook_keep_files}
preflight_misspelt: >-
  ${dict2items(preflight_switches)?filter(switch -> !switch.value?string?matches("true|false|yes|no|on|off|1|0", "i"))
  ?map(switch -> switch.key + " is \"" + switch.value + "\", but must be true or false.")}
