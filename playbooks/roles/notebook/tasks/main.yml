# Keeps the notebook's files on all hosts, with Syncthing. Its package starts nothing.
- import_tasks: rescue.yml

- name: install Syncthing
  apt:
    name: [syncthing, python3]
    update_cache: true
    install_recommends: false

- name: verify the files of Syncthing
  package_files: {name: [syncthing]}

- name: create the group of the notebook's files
  group:
    name: ${notebook_user}
    gid: ${notebook_uid}

- name: create the owner of the notebook's files
  user:
    name: ${notebook_user}
    uid: ${notebook_uid}
    group: ${notebook_user}
    system: true
    shell: /usr/sbin/nologin
    home: ${notebook_dir}/state
    create_home: false

- name: create the directories
  file:
    path: ${item.path}
    state: directory
    owner: ${item.owner!notebook_user}
    group: ${notebook_user}
    mode: ${item.mode!"0750"}
  loop:
    - {path: "${dirname(notebook_program)}", owner: root}
    - {path: "${dirname(notebook_config)}", owner: root}
    - {path: "${notebook_dir}", owner: root}
    - {path: "${notebook_dir}/files"}
    - {path: "${notebook_dir}/incoming"}
    - {path: "${notebook_dir}/versions"}
    # Syncthing sets this mode at each start.
    - {path: "${notebook_dir}/state", mode: '0700'}
  loop_control: {label: "${item.path}"}

- name: give the notebook its files
  tree_owner:
    path: ${notebook_dir}/${item}
    owner: ${notebook_user}
  loop: [files, state]

- name: install the program that starts and queries Syncthing
  copy:
    src: notebook_sync.py
    dest: ${notebook_program}
    mode: '0755'

- name: generate the key of Syncthing
  syncthing_key:
    home: ${notebook_dir}/state
    user: ${notebook_user}

- name: read the ids of Syncthing
  command:
    argv: ${notebook_command + ["ids"]}
  register: notebook_ids
  changed_when: false
  check_mode: false

- name: configure Syncthing
  template:
    src: syncthing.xml.ftl
    dest: ${notebook_config}
    mode: '0644'

- name: write the unit
  template:
    src: notebook-sync.service.ftl
    dest: ${notebook_unit_file}
    mode: '0644'

- import_tasks: ../../cluster/tasks/drop_ins.yml
  vars: {cluster_unit: notebook-sync}

- name: run Syncthing
  service:
    name: notebook-sync
    state: started
    enabled: true
    daemon_reload: true
    restart_when_newer: ["${notebook_unit_file}", "${notebook_config}", "${notebook_program}"]

- name: note that the files are kept
  set_fact:
    notebook_prepared: true
