- name: run ${item.name}
  docker_swarm_service:
    name: ${item.name}
    state: ${(bool(ssh_containers) && active?seq_contains(item.host))?then("present", "absent")}
    image: ${ssh_image}
    local_image: true
    replicas: 1
    hostname: ${item.name}
    networks: ["${swarm_network}"]
    endpoint_mode: dnsrr
    mounts: ["${cluster_mounts.ssh_server}"]
    placement:
      constraints: ["node.labels.plumb.host == ${item.host}"]
    restart_config: {condition: any, delay: 2s}
    update_config: {failure_action: continue}
    init: true
    wait_timeout: ${swarm_timeout}
  vars:
    active: >-
      ${flatten(ansible_play_hosts?map(host -> (hostvars[host].swarm_nodes.results)![]))
      ?filter(node -> (node.availability!"") == "active")?map(node -> node.item)}
