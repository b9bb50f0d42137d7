# Removes what tasks/main.yml sets up.
- import_role:
    name: docker
    tasks_from: no_containers

- import_tasks: router_absent.yml

# The rules in the kernel go with docker's.
- name: remove the files
  file:
    path: ${item}
    state: absent
  loop:
    - ${weave}
    - ${weave_addresses_program}
    - /etc/systemd/system/weave-addresses.service
    - /etc/plumb/iptables/iptables-nft_filter_FORWARD@weave.rules
