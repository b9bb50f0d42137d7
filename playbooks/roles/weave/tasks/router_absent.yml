- name: stop repairing addresses
  service: {name: weave-addresses, state: stopped, enabled: false, must_exist: false}

- name: remove the docker network
  docker_network:
    name: ${container_network}
    state: absent
  when: docker_look.stdout == "answers"

# It hands its part of the range to another router.
- name: remove the router
  weave:
    weave: ${weave}
    state: absent
  when: docker_look.stdout == "answers"
