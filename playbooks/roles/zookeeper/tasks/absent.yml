# Removes what tasks/main.yml sets up, data included.
- name: stop the server
  service: {name: zookeeper, state: stopped, enabled: false, must_exist: false}

- name: remove the unit
  file:
    path: ${zookeeper_unit_file}
    state: absent

- name: remove the packages
  apt:
    name: ${zookeeper_packages}
    state: absent
    purge: true
    autoremove: ${teardown_autoremove}

- name: remove the files
  file:
    path: ${item}
    state: absent
  loop:
    - ${zookeeper_config}
    - ${zookeeper_data_dir}
    - /etc/zookeeper
    - /var/lib/zookeeper
    - /var/log/zookeeper

- name: remove the user
  user:
    name: zookeeper
    state: absent

- name: remove the group
  group:
    name: zookeeper
    state: absent
