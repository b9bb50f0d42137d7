- name: check the hosts of the swarm
  assert:
    that: swarm_strangers?size == 0
    fail_msg: >-
      The managers and the hosts of the group proxy must be nodes of the swarm. Add to the group docker:
      ${swarm_strangers?join(", ")}
  vars:
    swarm_strangers: ${(swarm_managers + (groups.proxy![]))?filter(host -> !groups.docker?seq_contains(host))}

- name: build the relay image
  docker_image:
    name: ${swarm_relay_image}
    source: build
    build:
      template: relay/Dockerfile.ftl

- name: create docker's directory
  file:
    path: /etc/docker
    state: directory
    mode: '0755'

- name: mark the host as part of the stack
  copy:
    dest: /etc/docker/plumb-swarm
    content: |
      # Written by plumb. While this file exists, the stack "mesos" does not dissolve the swarm.
    mode: '0644'

- import_tasks: nodes.yml

- name: create the overlay network
  docker_network:
    name: ${swarm_network}
    driver: overlay
    attachable: true
    ipam_config: [{subnet: "${swarm_subnet}"}]
  when: swarm_state == "present"

- name: run the notebook
  docker_swarm_service:
    name: jupyter
    # With a name, each node would ask Docker Hub first, and a rebuilt image would not replace the task.
    # The default is for an unreachable host, which has no result.
    image: ${(images_jupyter.image.Id)!jupyter_image}
    replicas: 1
    networks: ["${swarm_network}"]
    # One task needs no load balancer, and so no IPVS.
    endpoint_mode: dnsrr
    mounts: ${bool(jupyter_authentication!false)?then([swarm_token_mount], [])}
    placement:
      constraints: >-
        ${groups.docker?sort?filter(host -> swarm_jupyter_hosts?has_content && !swarm_jupyter_hosts?seq_contains(host))
          ?map(host -> "node.labels.plumb.host != " + host)}
    limits: ${swarm_jupyter_limits}
    restart_config: {condition: any, delay: 2s}
    # A paused update would leave the notebook to a person.
    update_config: {failure_action: continue}
    init: true
    wait_timeout: ${swarm_timeout}
  when: swarm_state == "present"
  vars:
    swarm_token_mount: {source: /etc/plumb-cluster/jupyter-token, target: /run/secrets/jupyter-token, readonly: true}
