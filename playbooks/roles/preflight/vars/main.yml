# What each part of the cluster needs on its hosts. "ports" are those of "unit"; "needs" names a variable that must be set.
# "serves", "ranges", "installs", "pulls" and "creates" are arguments of the module.

preflight_swarm: ${stack == "swarm"}
preflight_has: '${items2dict(preflight_groups?map(group -> {"key": group, "value": true}))}'
preflight_store: ${preflight_has.docker?? && !preflight_swarm}
preflight_missing_groups: ${difference(["etcd", "docker", "zookeeper", "mesos_master", "mesos_agent", "mesos_framework", "proxy"], groups?keys)}
preflight_docker_names: ${docker_packages?map(package -> package?keep_before("="))}
preflight_docker_pins: ${docker_packages?filter(package -> package?matches("docker([.]io|-ce)=.*"))}
preflight_members: ${preflight_groups?filter(group -> group != "etcd" || (etcd_state!"present") == "present")}
# The other settings may need variables that only later plays have.
preflight_pull_settings: >-
  ${items2dict(["registry-mirrors", "insecure-registries", "proxies", "http-proxy", "https-proxy"]
  ?filter(key -> docker_settings[key]??)?map(key -> {"key": key, "value": docker_settings[key]}))}
# pip also accepts 7.6 and 7.*, which are not part of a file's name.
preflight_pins_notebook: ${jupyter_version?string?matches(r"\d+[.]\d+[.]\d+") && preflight_pip_url?ends_with("/jupyter/")}
preflight_uses_index: >-
  ${preflight_has.docker?? && jupyter_from == "pip"
  && (jupyter_index_url?has_content || base_image_source == "pull" && base_image?matches("(debian|ubuntu)(:.*)?"))}
preflight_own_images: >-
  ${[ssh_image, jupyter_image] + container_images?filter(image -> image.build??)?map(image -> image.name!"")
  + (base_image_source == "pull")?then([], [base_image])}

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

  # The node.js of Ubuntu 22.04 is too old for the proxy.
  - if: ${preflight_has.docker?? && preflight_swarm}
    systems: [debian 12, debian 13, ubuntu 24.04, ubuntu 26.04]

  # etcd 3.6 removed the v2 API.
  - if: ${preflight_has.etcd??}
    systems: &debian [debian 12, debian 13]
    packages: {etcd-server: '3.6'}
    unit: ${etcd_unit}
    ports: ["${etcd_client_port}", "${etcd_peer_port}"]
  - if: ${preflight_members?seq_contains("etcd")}
    installs: [etcd]
    serves:
      - {port: "${etcd_client_port}", clients: [etcd, docker], address: "${etcd_address!preflight_address}"}
      - {port: "${etcd_peer_port}", clients: [etcd], address: "${etcd_address!preflight_address}"}

  - if: ${preflight_has.docker??}
    systems: *debian
    kernel: [overlay, bridge, veth]
    space: {/var/lib/docker: 1024}
    unit: docker
    ports: ["${cluster_fixed_ports.gossip}"]
    installs: [dockerd]
    pulls: >-
      ${(base_image_source == "pull")?then([base_image], [])
      + difference(container_images?filter(image -> image.name??)?map(image -> image.name), preflight_own_images)}
  - if: ${preflight_has.docker?? && base_image_source == "import" && base_image_path?starts_with("/")}
    creates: {image: "${base_image}", input: "${base_image_path}"}
  # Another base image may have its own mirrors.
  - if: ${preflight_has.docker?? && base_image_source == "pull" && base_image?matches("debian(:.*)?")}
    creates: {image: "${jupyter_image}", input: "${preflight_debian_url}"}
  - if: ${preflight_uses_index && !preflight_pins_notebook}
    creates: {image: "${jupyter_image}", input: "${preflight_pip_url}"}
  - if: ${preflight_uses_index && preflight_pins_notebook}
    creates: {image: "${jupyter_image}", input: '${preflight_pip_url?remove_ending("jupyter/")}notebook/', lists: "notebook-${jupyter_version}"}

  - if: ${preflight_has.docker?? && preflight_swarm}
    kernel: [vxlan]
    unit: docker
    ports: ["${cluster_fixed_ports.swarm}"]
    ranges:
      - {name: '${(swarm_subnet == container_cidr)?then("container_cidr", "swarm_subnet")}', cidr: "${swarm_subnet}"}
      - name: ${swarm_address_pool?has_content?then("swarm_address_pool", "docker's default for swarm_address_pool")}
        cidr: ${swarm_address_pool?has_content?then(swarm_address_pool, "10.0.0.0/24")}
        swarm_pool: true
  - if: ${preflight_has.docker?? && preflight_swarm && swarm_state == "present"}
    serves:
      - {port: "${cluster_fixed_ports.gossip}", clients: [docker], address: "${swarm_address}"}
      - {port: "${cluster_fixed_ports.gossip}", clients: [docker], address: "${swarm_address}", protocol: udp}
      - {port: "${cluster_fixed_ports.vxlan}", clients: [docker], address: "${swarm_address}", protocol: udp}
  - if: ${preflight_has.docker?? && preflight_swarm && swarm_state == "present" && swarm_managers?seq_contains(inventory_hostname)}
    serves: {port: "${cluster_fixed_ports.swarm}", clients: [docker], address: "${swarm_address}"}
  - if: ${preflight_has.docker?? && bool(notebook_keep_files)}
    unit: notebook-sync
    ports: ["${notebook_sync_port}"]
    installs: [rsync, socat]
    serves: {port: "${notebook_sync_port}", clients: [docker]}
  # A disabled pool gives no addresses. One with the hosts' own is a way to turn off NAT towards them.
  - if: ${preflight_store}
    ranges: >-
      ${[{"name": "container_cidr", "cidr": container_cidr}]
      + calico_pools?filter(pool -> pool.cidr?? && !bool(pool.disabled!false))?map(pool -> {"name": "calico_pools", "cidr": pool.cidr})}

  # Calico uses the legacy tables of iptables, and its Felix exits if the filter of reverse paths is loose (2).
  - if: ${preflight_store && network_provider == "calico"}
    kernel: [ip_tables, ip_set]
    sysctl: {net.ipv4.conf.all.rp_filter: ['1', '0']}
    unit: docker
    ports: ["${cluster_fixed_ports.bgp}"]
    download: {url: "${calicoctl_url}", dest: "${calicoctl}", checksum: "${calicoctl_checksum}"}
    needs: calicoctl_checksum
    serves: {port: "${cluster_fixed_ports.bgp}", clients: [docker], address: "${calico_address}"}
    pulls: ${calico_node_archive?has_content?then([], [calico_node_image])}
  - if: ${preflight_store && network_provider == "calico" && calico_node_archive?starts_with("/")}
    creates: {image: "${calico_node_image}", input: "${calico_node_archive}"}
  - if: ${preflight_store && network_provider == "calico" && calico_ipip == "never" && !bool(calico_routed)}
    without_router: docker
  # Its releases exist for amd64 only.
  - if: ${preflight_store && network_provider == "calico" && calicoctl_url?starts_with("https://github.com/projectcalico/")}
    architectures: [x86_64]

  - if: ${preflight_store && network_provider == "weave"}
    unit: docker
    ports: ["${cluster_fixed_ports.weave}"]
    download: {url: "${weave_url}", dest: "${weave}", checksum: "${weave_checksum}"}
    needs: weave_checksum

  - if: ${preflight_has.docker?? && jupyter_from == "pip" && bool(preflight_sources)}
    download: {url: "${preflight_pip_url}", dest: /var/lib/docker/image}

  - if: ${preflight_has.zookeeper??}
    unit: zookeeper
    ports: ["${zookeeper_client_port}", "${zookeeper_peer_port}", "${zookeeper_election_port}"]
    serves:
      - {port: "${zookeeper_client_port}", clients: [mesos_master, mesos_agent]}
      - {port: "${zookeeper_peer_port}", clients: [zookeeper]}
      - {port: "${zookeeper_election_port}", clients: [zookeeper]}

  - if: ${preflight_has.mesos_master??}
    unit: mesos-master
    ports: ["${mesos_master_port}"]
    serves: {port: "${mesos_master_port}", clients: [mesos_master, mesos_agent, mesos_framework], address: "${mesos_master_address!preflight_address}"}
  - if: ${preflight_has.mesos_master?? && mesos_master_url?has_content}
    download:
      url: ${mesos_master_url}
      dest: ${mesos_master_url?matches(mesos_archive_pattern)?then("/var/lib/mesos/mesos-master.archive", mesos_master_program)}
      checksum: ${mesos_master_checksum}
    needs: mesos_master_checksum
  - if: ${preflight_has.mesos_master?? && !bool(mesos_from_package) && !mesos_master_url?has_content && (mesos_master_packages![])?size < 2}
    problem: &no_mesos >-
      No source of Mesos is set. Set mesos_package_repository, mesos_package_file, or mesos_package_url and mesos_package_checksum to the
      package of ClusterD, which continues Apache Mesos; see docs/guide/cluster.md. Or set stack: swarm, which needs no download.

  - if: ${preflight_has.mesos_agent??}
    unit: mesos-agent
    ports: ["${mesos_agent_port}"]
    serves: {port: "${mesos_agent_port}", clients: [mesos_master], address: "${mesos_agent_address!preflight_address}"}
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
  - if: ${(preflight_has.mesos_master?? || preflight_has.mesos_agent??) && (mesos_package_repository.signed_by!"")?matches("https?://.*")}
    fetch: {url: '${mesos_package_repository.signed_by!""}', dest: /etc/apt/sources.list.d/clusterd.sources}

  - if: ${preflight_has.proxy??}
    unit: http-proxy
    ports: ["${http_proxy_port}", "${http_proxy_api_port}"]
    download:
      url: ${preflight_npm_url}
      dest: /usr/local/lib/node_modules/configurable-http-proxy/package.json
      holds: '"version": "${http_proxy_version}"'
    fetch: {url: "${http_proxy_npm_url}", dest: "${http_proxy_npm}"}
    installs: ${http_proxy_packages?seq_contains("nodejs")?then(["node"], [])}
  - if: ${preflight_has.proxy?? && http_proxy_token?has_content && http_proxy_token?length < 16}
    problem: http_proxy_token has fewer than 16 characters, so others could guess it and redirect requests. Remove it, and plumb generates one.

  - if: ${stack == "mesos" && preflight_missing_groups?has_content}
    warning: The inventory lacks groups that the stack mesos needs, so their plays do nothing. Add ${preflight_missing_groups?join(", ")}.

  - if: ${preflight_swarm && !groups.proxy??}
    warning: The inventory has no group proxy, so no host serves the notebook. Add it; an empty one accepts that.

  - if: ${preflight_swarm && preflight_has.docker?? && difference(swarm_managers, groups.docker![])?has_content}
    problem: swarm_managers has ${difference(swarm_managers, groups.docker![])?join(", ")}, which the group docker lacks.

  - if: ${!["mesos", "swarm"]?seq_contains(stack)}
    problem: stack is "${stack}", but must be mesos or swarm.

  - if: true
    systems: [debian, ubuntu]
    space: {/var/lib: 512}

  - if: ${preflight_has.docker?? && !bool(notebook_keep_files) && !hostvars[inventory_hostname].notebook_keep_files??}
    warning: "the notebook's files outside its own volumes end with its container. Set notebook_keep_files: true, or false to accept that."

preflight_parts: ${preflight_all_parts?filter(part -> part["if"])}
preflight_network_parts: ${bool(preflight_network)?then(preflight_parts, [])}
preflight_source_parts: ${bool(preflight_sources)?then(preflight_parts, [])}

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
