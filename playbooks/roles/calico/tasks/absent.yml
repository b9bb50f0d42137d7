# Removes what tasks/main.yml sets up. The pool and the docker network are in etcd: if etcd does not answer, they go with its data.
- import_role:
    name: docker
    tasks_from: no_containers

- name: check whether Calico's datastore answers
  shell: timeout 20 ${calicoctl} get ipPool >/dev/null && echo yes
  environment: ${calico_environment}
  register: calico_answers
  changed_when: false
  failed_when: false
  check_mode: false

# run_once would take the first host, even if its docker is stopped, as after remove-host.yml.
- name: choose the host that cleans the datastore
  set_fact:
    calico_remover: >-
      ${(ansible_play_hosts?filter(host -> hostvars[host].docker_look.stdout == "answers" && hostvars[host].calico_answers.stdout == "yes")?first)!""}

- name: disconnect dead endpoints
  docker_dead_endpoints: {network: "${container_network}"}
  when:
    - inventory_hostname == calico_remover
    - '!groups.docker?filter(host -> ((hostvars[host].docker_look.stdout)!"unknown")?matches(".*in use|unknown"))?has_content'

- name: remove the docker network
  docker_network:
    name: ${container_network}
    state: absent
  when: docker_look.stdout == "answers" && calico_answers.stdout == "yes"

- name: remove the docker networks of the further pools
  docker_network: {name: "${item.network}", state: absent}
  loop: ${calico_pools?filter(pool -> pool.network??)}
  when: docker_look.stdout == "answers" && calico_answers.stdout == "yes"

- name: find the program that releases addresses
  stat: {path: "${calico_addresses_program}"}
  register: calico_releaser

- name: release the addresses of hosts that are gone
  calico_addresses: {program: "${calico_addresses_program}", addresses: [all], node: "${calico_name}", of: lost}
  environment: ${calico_addresses_environment}
  when: inventory_hostname == calico_remover && calico_releaser.stat.exists

- name: remove the profile
  calico_profile:
    name: ${container_network}
    calicoctl: ${calicoctl}
    state: absent
  environment: ${calico_environment}
  when: inventory_hostname == calico_remover

- name: remove the IP pool
  calico_ip_pool:
    cidr: ${container_cidr}
    state: absent
    etcd_endpoints: ${calico_etcd_endpoints}
    etcd_ca_cert_file: ${calico_certificates.ETCD_CA_CERT_FILE!omit}
    etcd_cert_file: ${calico_certificates.ETCD_CERT_FILE!omit}
    etcd_key_file: ${calico_certificates.ETCD_KEY_FILE!omit}
    calicoctl: ${calicoctl}
  when: docker_look.stdout == "answers" && calico_answers.stdout == "yes"

- import_tasks: node_absent.yml

# The rules in the kernel go with docker's.
- name: remove the files
  file:
    path: ${item}
    state: absent
  loop:
    - ${calicoctl}
    - ${calico_addresses_program}
    - /etc/systemd/system/calico-addresses.service
    - /etc/systemd/system/docker.service.wants/calico-addresses.service
    - /etc/calico
    - /var/log/calico
    - /run/calico
    - /etc/plumb/iptables/iptables-nft_filter_FORWARD@calico.rules
