- name: verify the files of ZooKeeper
  package_files: {name: "${zookeeper_packages}"}

- name: verify the libraries of ZooKeeper
  package_files:
    name: [libcommons-cli-java, libcommons-io-java, libdropwizard-metrics-java, libjackson2-annotations-java, libjackson2-core-java,
           libjackson2-databind-java, libjetty9-java, liblog4j1.2-java, libnetty-java, libslf4j-java, libsnappy-java]

# No package has this link among its files, and systemd would not name it.
- name: find Java
  stat: {path: /usr/bin/java, follow: true, get_checksum: false}
  register: zookeeper_java

- name: require Java
  assert:
    that: zookeeper_installed.changed || zookeeper_java.stat.exists
    fail_msg: >-
      ZooKeeper cannot start, because /usr/bin/java is missing. Run "update-alternatives --auto java" on the host, or reinstall the package
      of the Java runtime.
