# In place of:
#     docker swarm init; docker swarm join
#     docker service create --name jupyter jupyter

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

- import_role: {name: notebook, tasks_from: handover}
  when: bool(notebook_keep_files)

- name: note what the node accepts
  set_fact:
    swarm_accepts: ${(swarm_state == "present")?then(swarm_availability, "nothing")}

- name: set the availability of the nodes
  swarm_availability:
    host: ${item}
    availability: ${hostvars[item].swarm_accepts}
  loop: ${nodes}
  when: inventory_hostname == (intersect(nodes, swarm_managers)?first)!""
  register: swarm_nodes
  vars:
    nodes: ${ansible_play_hosts?filter(host -> hostvars[host].swarm_accepts != "nothing")}

- name: create the overlay network
  docker_network:
    name: ${swarm_network}
    driver: overlay
    attachable: true
    ipam_config: [{subnet: "${swarm_subnet}"}]
  when: swarm_state == "present"

- import_role: {name: cluster, tasks_from: resume}

- name: run the notebook
  docker_swarm_service:
    name: jupyter
    image: ${jupyter_image}
    local_image: true
    replicas: 1
    networks: ["${swarm_network}"]
    # One task needs no load balancer, and so no IPVS.
    endpoint_mode: dnsrr
    mounts: >-
      ${cluster_notebook_mounts + (int(jupyter_shared_memory_percent) > 0)?then(
      [{"type": "tmpfs", "target": "/dev/shm", "tmpfs_size": (cluster_notebook_memory * int(jupyter_shared_memory_percent) / 100)?ceiling + "M"}], [])}
    healthcheck:
      test: [CMD-SHELL, "${cluster_notebook_health.command}"]
      interval: ${cluster_notebook_health.interval}s
      timeout: ${cluster_notebook_health.timeout}s
      start_period: ${cluster_notebook_health.grace_period}s
      retries: ${cluster_notebook_health.failures}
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
  register: swarm_notebook

# One on each node that takes tasks.
- name: run the ssh containers
  include_tasks: ssh.yml
  loop: ${cluster_ssh_containers?filter(ssh -> ansible_play_hosts?seq_contains(ssh.host))}
  loop_control: {label: "${item.name}"}
  when: swarm_state == "present"
