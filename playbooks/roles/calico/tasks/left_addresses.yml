- name: install the program that releases addresses
  copy:
    src: calico-addresses
    dest: ${calico_addresses_program}
    mode: '0755'

- name: write the unit that releases addresses
  template:
    src: calico-addresses.service.ftl
    dest: /etc/systemd/system/calico-addresses.service
    mode: '0644'

- name: release addresses after each start of dockerd
  service:
    name: calico-addresses
    enabled: true
    daemon_reload: true

- name: release fixed addresses that a crash of this host left behind
  calico_addresses: {program: "${calico_addresses_program}", addresses: "${calico_fixed_addresses}", node: "${calico_name}", of: own}
  environment: ${calico_addresses_environment}

- name: release fixed addresses of hosts that are lost
  calico_addresses: {program: "${calico_addresses_program}", addresses: "${calico_fixed_addresses}", node: "${calico_name}", of: lost}
  environment: ${calico_addresses_environment}
  run_once: true
