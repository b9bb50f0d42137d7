# Removes what tasks/main.yml sets up.
- import_role:
    name: docker
    tasks_from: no_containers

- name: remove the docker network
  docker_network:
    name: ${container_network}
    state: absent
  when: docker_look.stdout == "answers"

- name: remove the router
  weave:
    weave: ${weave}
    state: absent
  when: docker_look.stdout == "answers"

# The rules in the kernel go with docker's.
- name: remove the files
  file:
    path: ${item}
    state: absent
  loop:
    - ${weave}
    - /etc/plumb/iptables/iptables-nft_filter_FORWARD@weave.rules
