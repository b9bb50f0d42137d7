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
