- name: install python3
  apt:
    name: python3
    update_cache: true
    install_recommends: false

- name: install the program that repairs addresses
  copy:
    src: weave-addresses
    dest: ${weave_addresses_program}
    mode: '0755'

- name: write the unit that repairs addresses
  template:
    src: weave-addresses.service.ftl
    dest: /etc/systemd/system/weave-addresses.service
    mode: '0644'

- name: repair addresses after each start of dockerd
  service:
    name: weave-addresses
    enabled: true
    daemon_reload: true

# Separate tasks, because each depends on what the one before has done on the other hosts.
- name: connect to peers that have returned
  weave_addresses: {program: "${weave_addresses_program}", options: "${weave_addresses_options}", kind: returned}

- name: rejoin peers that have taken over this router's addresses
  weave_addresses: {program: "${weave_addresses_program}", options: "${weave_addresses_options}", kind: conflict}

- name: take over the addresses of hosts that are lost
  weave_addresses: {program: "${weave_addresses_program}", options: "${weave_addresses_options}", kind: lost}

- name: give the host an address that no container requests
  weave_addresses: {program: "${weave_addresses_program}", options: "${weave_addresses_options}", kind: host}

- name: release addresses whose container is gone
  weave_addresses: {program: "${weave_addresses_program}", options: "${weave_addresses_options}", kind: leaked}
