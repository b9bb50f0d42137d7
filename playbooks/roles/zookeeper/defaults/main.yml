# The library package contains the server. The package zookeeper pulls in a Java with desktop libraries; zookeeperd starts a server at
# once, with its data in /tmp. So this role brings its own unit, user and logging.
zookeeper_packages: [libzookeeper-java, default-jre-headless]

# A server keeps its id for life. By default it is the position in the sorted list of names: before you add a host that sorts before
# others, set zookeeper_id for each host.
zookeeper_servers: >-
  ${groups.zookeeper?sort?map(server -> (hostvars[server].zookeeper_id!(groups.zookeeper?sort?seq_index_of(server) + 1)) + "=" +
  cluster_addresses[server])}
zookeeper_own_id: ${zookeeper_id!(groups.zookeeper?sort?seq_index_of(inventory_hostname) + 1)}
zookeeper_settings: ${zookeeper_default_settings}
zookeeper_default_settings: {autopurge.purgeInterval: 24}
zookeeper_data_dir: /var/lib/zookeeper/cluster
zookeeper_config: /etc/zookeeper/conf/zoo.cfg
zookeeper_unit_file: /etc/systemd/system/zookeeper.service
zookeeper_java_opts: -Xmx256m
zookeeper_log_level: INFO
zookeeper_allow_membership_change: false
zookeeper_patience: 60
