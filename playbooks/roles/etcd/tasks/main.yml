- import_tasks: install.yml

- name: check the drop-ins of the unit
  unit_drop_ins: {name: "${etcd_unit}", accepted: "${cluster_accepted_drop_ins}"}

- name: give etcd its data
  tree_owner: {path: "${etcd_data_dir}", owner: etcd}

- import_tasks: members.yml
