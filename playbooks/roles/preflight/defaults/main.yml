# Variables of the role preflight, which checks the hosts before a run changes anything. Override them in
# the inventory or with -e. `plumb doc preflight` describes the arguments behind them.

# Whether to refuse hosts with a packet filter that drops what no rule accepts.
preflight_packet_filter: true
# Whether to test the ports between the hosts, and to compare the ranges of containers with the hosts' networks.
preflight_network: true
# Whether to test apt's sources, the registries of images, and what the creation of images needs.
preflight_sources: true
# Whether the findings of these two stop the first run, as in a new project. Otherwise they are warnings.
preflight_strict: false
# Maximum difference between the clocks of the hosts, in seconds.
preflight_clocks_within: 10

preflight_address: ${cluster_own_address}
preflight_public_address: <#if !cluster_allow_public??>warn<#elseif bool(cluster_allow_public)>allow<#else>refuse</#if>
preflight_npm_url: ${http_proxy_registry?remove_ending("/")}/configurable-http-proxy
preflight_pip_url: ${jupyter_index_url?has_content?then(jupyter_index_url?remove_ending("/"), "https://pypi.org/simple")}/jupyter/
preflight_debian_url: http://deb.debian.org/debian/dists/stable/InRelease
preflight_alternative: >-
  ${preflight_swarm?then("To try another system, add it to preflight_systems.",
  "Or set \"stack: swarm\" in the inventory. That one edit selects docker's swarm, for Debian 12 and 13 and Ubuntu 24.04 and 26.04 on any architecture.")}

# The groups of this host that the stack uses.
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
