- name: find the unit that repairs addresses
  stat: {path: /etc/systemd/system/weave-addresses.service}
  register: weave_unit

- name: stop repairing addresses
  service: {name: weave-addresses, state: stopped, enabled: false}
  when: weave_unit.stat.exists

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
