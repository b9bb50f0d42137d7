- name: end the services on the container network
  shell:
    cmd: for id in $(${containers}); do docker stop "$id"; docker rm --force "$id" || ! docker inspect "$id" >/dev/null || exit; done
    onlyif: test -n "$(${containers})"
  vars:
    containers: docker ps --all --quiet --filter name=^mesos- --filter network=${quote(container_network)}

# A check would find it in use.
- name: remove the docker network
  docker_network: {name: "${container_network}", state: absent}
  when: "!ansible_check_mode"
