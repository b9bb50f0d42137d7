- import_tasks: install.yml

- import_tasks: ../../cluster/tasks/drop_ins.yml
  vars: {cluster_unit: "${etcd_unit}"}

- name: give etcd its data
  tree_owner: {path: "${etcd_data_dir}", owner: etcd, writable: true}

- import_tasks: members.yml
