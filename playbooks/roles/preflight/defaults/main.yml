preflight_packet_filter: true
preflight_network: true
preflight_sources: true
preflight_clocks_within: 10
preflight_address: ${cluster_own_address}
preflight_public_address: ${bool(cluster_allow_public)?then("allow", "refuse")}
preflight_npm_url: ${http_proxy_registry?remove_ending("/")}/configurable-http-proxy
preflight_pip_url: ${jupyter_index_url?has_content?then(jupyter_index_url?remove_ending("/"), "https://pypi.org/simple")}/jupyter/
preflight_debian_url: http://deb.debian.org/debian/dists/stable/InRelease
preflight_alternative: >-
  ${preflight_swarm?then("To try another system, add it to preflight_systems.",
  "Or set \"stack: swarm\" in the inventory. That one edit selects docker's swarm, for Debian 12 and 13 and Ubuntu 24.04 and 26.04 on any architecture.")}
preflight_groups: ${group_names?filter(group -> !preflight_swarm || group == "docker" || group == "proxy")}

# The sum of what this host's parts need; vars/main.yml has the table.
preflight_systems: ${preflight_parts?filter(part -> part.systems??)?first.systems}
preflight_architectures: ${flatten(preflight_parts?map(part -> part.architectures![]))}
preflight_conflicts: ${flatten(preflight_parts?map(part -> part.conflicts![]))}
preflight_kernel: ${flatten(preflight_parts?map(part -> part.kernel![]))}
preflight_downloads: ${flatten(preflight_parts?map(part -> part.download![]))}
preflight_warnings: ${flatten(preflight_parts?map(part -> part.warning![]))}
preflight_problems: ${unique(flatten(preflight_parts?map(part -> part.problem![]))) + preflight_missing_digests + preflight_misspelt}
preflight_sysctl: ${items2dict(flatten(preflight_parts?map(part -> dict2items(part.sysctl!{}))))}
preflight_space: ${items2dict(flatten(preflight_parts?map(part -> dict2items(part.space!{}))))}
preflight_packages: ${items2dict(flatten(preflight_parts?map(part -> dict2items(part.packages!{}))))}
preflight_ports: '${items2dict(flatten(preflight_parts?map(part -> (part.ports![])?map(port -> {"key": "" + port, "value": part.unit}))))}'
