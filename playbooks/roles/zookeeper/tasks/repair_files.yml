- name: give ZooKeeper its data
  tree_owner: {path: "${zookeeper_data_dir}/version-2", owner: zookeeper, writable: true}

- name: let ZooKeeper read its settings
  readable_file: {path: "${item}", user: zookeeper}
  loop: ["${zookeeper_config}", "${zookeeper_data_dir}/myid"]

- import_tasks: ../../cluster/tasks/drop_ins.yml
  vars: {cluster_unit: zookeeper}
