# In place of:
#     weave launch --password PASSWORD --ipalloc-range RANGE PEER...
#     weave expose

- name: check the settings
  assert:
    that: weave_checksum?has_content
    fail_msg: >-
      weave_checksum is empty. Set it to the digest of the program weave. To compute it:
      curl -L ${weave_url} | sha256sum

# The first change: if the download fails, nothing has been stopped yet.
- name: install weave
  get_url:
    url: ${weave_url}
    checksum: ${weave_checksum}
    dest: ${weave}
    mode: '0755'
    owner: root
    group: root

# On each host that has the archive. The next task alone would copy the images one by one from a single host.
- name: load the archive # noqa: command-instead-of-module -- docker_image would copy each image from one host
  shell: docker load --input ${quote(weave_archive)}
  args:
    onlyif: >-
      test -e ${quote(weave_archive)} && systemctl is-active --quiet docker.service &&
      ! docker image inspect ${weave_images?map(image -> quote(image))?join(" ")} >/dev/null
  when: weave_archive?has_content && weave_images?has_content

- name: load the images
  docker_image:
    name: ${item}
    source: load
    load_path: ${weave_archive}
  loop: ${weave_images}
  when: weave_archive?has_content

# Weave writes legacy iptables. Docker writes nft and sets the policy of FORWARD to DROP there, and a packet must pass both, also on a
# bridge. These are Weave's own rules. Last, because docker inserts its rules at each start.
- name: pass the packets of containers through docker's filter
  iptables_chain:
    chain: FORWARD
    name: weave
    backend: nft
    position: last
    rules:
      - {in_interface: weave, jump: ACCEPT}
      - {out_interface: weave, ctstate: [RELATED, ESTABLISHED], jump: ACCEPT}

- name: run the router
  weave:
    peers: ${weave_peers}
    discovery: ${weave_topology?is_string?then(weave_topology == "mesh", false)}
    nickname: ${weave_nickname}
    password: ${weave_password}
    ipalloc_range: ${container_cidr}
    init_peer_count: ${weave_hosts?size}
    trusted_subnets: ${weave_trusted_subnets}
    expose: true
    weave: ${weave}
    timeout: ${weave_patience}

- import_tasks: addresses.yml

# The network is local to each host: weave's routers, not docker's store, agree on the addresses.
- name: create the docker network
  docker_network:
    name: ${container_network}
    driver: weavemesh
    ipam_driver: weavemesh
    ipam_config: [{subnet: "${container_cidr}"}]
