# In place of:
#     zkServer.sh start

- name: require an odd number of servers
  assert:
    that:
      - groups.zookeeper?size % 2 == 1 || bool(cluster_allow_even)
    fail_msg: >-
      ZooKeeper needs an odd number of servers: one more would not tolerate one more failure. The group zookeeper has
      ${groups.zookeeper?size}. To accept that, set cluster_allow_even: true.

- name: write the unit
  template:
    src: zookeeper.service.ftl
    dest: ${zookeeper_unit_file}
    mode: '0644'
  register: zookeeper_unit_written

- name: install ZooKeeper
  apt:
    name: ${zookeeper_packages}
    update_cache: true
    install_recommends: false
  register: zookeeper_installed

- import_tasks: repair_packages.yml

- name: create the user
  user:
    name: zookeeper
    system: true
    shell: /usr/sbin/nologin
    home: /var/lib/zookeeper
    create_home: false

- name: create the configuration directory
  file:
    path: ${zookeeper_config?keep_before_last("/")}
    state: directory
    mode: '0755'

# Logs go to standard output, and so to the journal.
- name: configure logging
  copy:
    dest: ${zookeeper_config?keep_before_last("/")}/log4j.properties
    content: |
      log4j.rootLogger=${zookeeper_log_level}, CONSOLE
      log4j.appender.CONSOLE=org.apache.log4j.ConsoleAppender
      log4j.appender.CONSOLE.layout=org.apache.log4j.PatternLayout
      log4j.appender.CONSOLE.layout.ConversionPattern=%-5p [%t:%c{1}] %m%n
    mode: '0644'

- name: create the data directory
  file:
    path: ${zookeeper_data_dir}
    state: directory
    owner: zookeeper
    group: zookeeper
    mode: '0750'

- import_tasks: repair_files.yml

- import_tasks: ../../cluster/tasks/announce_restart.yml
  vars:
    restarted: ZooKeeper
    causes:
      - ${(zookeeper_unit_written.changed)!false}

- name: run the ensemble
  zookeeper:
    id: ${zookeeper_own_id}
    servers: ${zookeeper_servers}
    client_port: ${zookeeper_client_port}
    peer_port: ${zookeeper_peer_port}
    election_port: ${zookeeper_election_port}
    data_dir: ${zookeeper_data_dir}
    config: ${zookeeper_config}
    settings: ${zookeeper_all_settings}
    restart_when_newer:
      - ${zookeeper_unit_file}
    allow_membership_change: ${zookeeper_allow_membership_change}
    allow_even: ${cluster_allow_even}
    patience: ${zookeeper_patience}
