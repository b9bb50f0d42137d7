# In place of:
#     wget -O /usr/local/bin/calicoctl URL
#     calicoctl node run --ip ADDRESS --name NAME
#     calicoctl create -f POOL
#     docker network create --driver calico --ipam-driver calico-ipam --subnet RANGE calico

- name: check the settings
  assert:
    that:
      - calico_address?matches("[0-9]{1,3}([.][0-9]{1,3}){3}")
      - not_reachable?seq_index_of(calico_address) < 0 && !calico_address?starts_with("127.")
      - calicoctl_checksum?has_content
    fail_msg: >-
      Calico needs an IPv4 address of each host that the other hosts reach, and the digest of calicoctl. The address
      of ${inventory_hostname} is ${calico_address}; calicoctl_checksum is "${calicoctl_checksum}". To compute the digest:
      curl -L ${calicoctl_url} | sha256sum
  vars:
    not_reachable: ["0.0.0.0", "255.255.255.255"]

# The first change: if the download fails, nothing has been stopped yet.
- name: install calicoctl
  get_url:
    url: ${calicoctl_url}
    checksum: ${calicoctl_checksum}
    dest: ${calicoctl}
    mode: '0755'
    owner: root
    group: root

- name: load the node image
  docker_image:
    name: ${calico_node_image}
    source: load
    load_path: ${calico_node_archive}
  when: calico_node_archive?has_content

- name: forward packets between the hosts
  calico_routing:
    neighbours: ${(calico_ipip == "never" && !bool(calico_routed))?then(calico_other_addresses, [])}

# Felix writes legacy iptables. Docker writes nft and sets the policy of FORWARD to DROP there, and a packet must pass both.
# Felix's rules still decide which packets reach a container. Last, because docker inserts its rules at each start.
- name: pass the packets of containers through docker's filter
  iptables_chain:
    chain: FORWARD
    name: calico
    backend: nft
    position: last
    rules:
      - {in_interface: cali+, jump: ACCEPT}
      - {out_interface: cali+, jump: ACCEPT}

# Before Felix starts. By default, it sends the host's name and the cluster's size to usage.projectcalico.org every day.
- name: set Felix's usage reporting
  calico_felix_setting:
    name: UsageReportingEnabled
    value: ${bool(calico_usage_reporting)?c}
    calicoctl: ${calicoctl}
  environment: ${calico_environment}

- name: set the BGP mesh
  calico_mesh:
    state: ${bool(calico_mesh)?then("on", "off")}
    calicoctl: ${calicoctl}
  environment: ${calico_environment}
  run_once: true

- name: run the Calico node
  calico_node:
    name: ${calico_name}
    # Only a detected address has its subnet, which cross-subnet needs.
    ip: ${(calico_ipip == "cross-subnet")?then("autodetect", calico_address)}
    ip_autodetection_method: ${calico_detection}
    node_image: ${calico_node_image}
    as: ${calico_node_options["as"]!omit}
    ip6: ${calico_node_options.ip6!omit}
    ip6_autodetection_method: ${calico_node_options.ip6_autodetection_method!omit}
    backend: ${calico_node_options.backend!omit}
    log_dir: ${calico_node_options.log_dir!omit}
    docker_networking_ifprefix: ${calico_node_options.docker_networking_ifprefix!omit}
    use_docker_networking_container_labels: ${calico_node_options.use_docker_networking_container_labels!omit}
    etcd_endpoints: ${calico_etcd_endpoints}
    etcd_ca_cert_file: ${calico_certificates.ETCD_CA_CERT_FILE!omit}
    etcd_cert_file: ${calico_certificates.ETCD_CERT_FILE!omit}
    etcd_key_file: ${calico_certificates.ETCD_KEY_FILE!omit}
    calicoctl: ${calicoctl}
    # Calico creates its default pool 192.168.0.0/16 only when no other pool is wanted; the next task creates one.
    no_default_ippools: true
    timeout: ${calico_patience}

# Before the tasks for all hosts together: they can stop while a host is lost.
- import_tasks: left_addresses.yml

- name: create the IP pool
  calico_ip_pool:
    cidr: ${container_cidr}
    ipip: ${calico_ipip}
    nat_outgoing: ${calico_nat_outgoing}
    others: >-
      ${calico_pools?map(pool -> {"cidr": pool.cidr, "ipip": pool.ipip!calico_ipip, "nat_outgoing": pool.nat_outgoing!calico_nat_outgoing,
      "disabled": pool.disabled!false})}
    only: ${calico_only_pool}
    etcd_endpoints: ${calico_etcd_endpoints}
    etcd_ca_cert_file: ${calico_certificates.ETCD_CA_CERT_FILE!omit}
    etcd_cert_file: ${calico_certificates.ETCD_CERT_FILE!omit}
    etcd_key_file: ${calico_certificates.ETCD_KEY_FILE!omit}
    calicoctl: ${calicoctl}

# Before the first container: the network driver would make a profile that only containers of the same network pass.
- name: set what reaches the containers
  calico_profile:
    name: ${container_network}
    ingress: ${calico_ingress}
    egress: ${calico_egress}
    calicoctl: ${calicoctl}
  environment: ${calico_environment}
  run_once: true

# All hosts learn of it through docker's cluster store. After the pool: the plugin accepts only subnets of Calico pools.
- name: create the docker network
  docker_network:
    name: ${container_network}
    driver: calico
    ipam_driver: calico-ipam
    ipam_config: [{subnet: "${container_cidr}"}]

- name: set what reaches the containers of the further pools
  calico_profile:
    name: ${item.network}
    ingress: ${calico_ingress}
    egress: ${calico_egress}
    calicoctl: ${calicoctl}
  environment: ${calico_environment}
  loop: &networks ${calico_pools?filter(pool -> pool.network??)}
  loop_control: {label: "${item.network}"}
  run_once: true

- name: create the docker networks of the further pools
  docker_network:
    name: ${item.network}
    driver: calico
    ipam_driver: calico-ipam
    ipam_config: [{subnet: "${item.cidr}"}]
  loop: *networks
  loop_control: {label: "${item.network}"}
