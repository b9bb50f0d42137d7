- name: require -e restore=yes
  assert:
    that: (restore!"no")?string == "yes"
    fail_msg: >-
      This replaces the secrets and all keys of etcd with those of the backup, and restarts docker. The current ones are moved aside on
      each host. To confirm, pass: -e restore=yes

- name: require all hosts
  assert:
    that:
      - "!difference(cluster_hosts, ansible_play_hosts)?has_content"
      - stack == "swarm" || groups.docker?seq_contains(etcd_member_hosts?first)
    fail_msg: >-
      A host that is left out would keep its data and secrets. Run without --limit, and remove hosts that are permanently lost from the
      inventory. In the stack mesos, the first member of etcd must be in the group docker.

- name: check for a CA of etcd
  stat: {path: /etc/etcd/tls/ca.crt}
  register: backup_ca

- when: inventory_hostname == backup_hosts?first
  block:
    - import_tasks: prepare.yml

    - name: copy the backup
      copy: {src: "${backup_file}", dest: "${backup_dir}/restore.gpg", mode: '0600'}

    - name: decrypt, verify and unpack the backup
      command:
        argv: ["${backup_program}", unpack, '${has_ca?then("keep-ca", "with-ca")}']
        stdin: ${backup_password}
      environment: ${backup_environment}
      changed_when: true
      register: backup_unpacked
      vars:
        has_ca: ${ansible_play_hosts?filter(host -> hostvars[host].backup_ca.stat.exists)?has_content}

# cluster.yml copies them from the first host. The directories stay: containers have them mounted.
- name: move the secrets of the other hosts aside
  script: cluster-archive retire
  environment: ${backup_environment}
  changed_when: true
  when: inventory_hostname != backup_hosts?first

- name: note whether the backup has etcd
  set_fact:
    restores_etcd: ${hostvars[backup_hosts?first].backup_unpacked.stdout == "etcd"}
