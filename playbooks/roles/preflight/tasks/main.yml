- import_role: {name: docker, tasks_from: defaults}
- import_role: {name: images, tasks_from: defaults}
- import_role: {name: swarm, tasks_from: defaults}
- import_role: {name: calico, tasks_from: defaults}
- import_role: {name: http_proxy, tasks_from: defaults}

# Reports all problems of all hosts together. Checks download URLs only on hosts that do not have the file yet, so that an
# unreachable URL is found before anything is stopped.
- name: check that the hosts are ready
  preflight:
    address: ${preflight_address}
    ports: ${preflight_ports}
    packages: ${preflight_packages}
    kernel: ${preflight_kernel}
    space: ${preflight_space}
    downloads: ${preflight_downloads}
    problems: ${preflight_problems}
    clocks_within: ${preflight_clocks_within}
    systems: ${preflight_systems}
    architectures: ${preflight_architectures}
    conflicts: ${preflight_conflicts}
    sysctl: ${preflight_sysctl}
    packet_filter: ${preflight_packet_filter}
    public_address: ${preflight_public_address}
    alternative: ${preflight_alternative}
    warnings: ${preflight_warnings}
    groups: ${bool(preflight_network)?then(preflight_members, [])}
    serves: ${flatten(preflight_network_parts?map(part -> part.serves![]))}
    without_router: ${(preflight_network_parts?filter(part -> part.without_router??)?first.without_router)!omit}
    ranges: ${flatten(preflight_network_parts?map(part -> part.ranges![]))}
    installs: ${flatten(preflight_source_parts?map(part -> part.installs![]))}
    pulls: ${unique(flatten(preflight_source_parts?map(part -> part.pulls![])))}
    creates: ${flatten(preflight_source_parts?map(part -> part.creates![]))}
    fetches: ${flatten(preflight_source_parts?map(part -> part.fetch![]))}
    docker_settings: ${(preflight_has.docker?? && bool(preflight_sources))?then(to_json(preflight_pull_settings), omit)}
    checksums: ${preflight_sources}
    strict: ${preflight_strict}
    cluster_files: [/etc/docker/plumb-swarm, /etc/systemd/system/docker.service.d/plumb.conf]
