# Keeps the notebook's files on all hosts: the host of the notebook makes snapshots, and the others fetch them with rsync.
- import_tasks: move.yml
- import_tasks: rescue.yml

- name: install rsync
  apt:
    name: [rsync, socat, openssl, python3]
    update_cache: true
    install_recommends: false

- name: verify the files of rsync
  package_files: {name: [rsync, socat]}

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
  file: {path: "${item}", state: directory, owner: root, group: "${notebook_user}", mode: '0750'}
  loop: ["${notebook_program_dir}", "${dirname(notebook_config)}", "${notebook_dir}"]

- name: create the directories of the files
  file: {path: "${notebook_dir}/${item}", state: directory, owner: "${notebook_user}", group: "${notebook_user}", mode: '0750'}
  loop: ${notebook_subdirectories}

- name: give the notebook its files
  tree_owner:
    path: ${notebook_dir}/${item}
    owner: ${notebook_user}
  loop: [files, state]

- name: install the program that copies the files
  copy:
    src: ${item}.py
    dest: ${notebook_program_dir}/${item}.py
    mode: ${(item == "notebook_files")?then("0755", "0644")}
  loop: ${notebook_program_parts}

- name: link the command notebook-files
  file: {path: "${cluster_notebook_command}", src: "${notebook_program_dir}/notebook_files.py", state: link}

# The directory keeps others out.
- name: store the secret by which the copies recognize each other
  cluster_secret: {path: "${notebook_secret_file}", hosts: "${groups.docker}", readable: true}

- name: configure the copies
  template:
    src: notebook-files.json.ftl
    dest: ${notebook_config}
    mode: '0644'

- name: write the unit
  template:
    src: notebook-sync.service.ftl
    dest: ${notebook_unit_file}
    mode: '0644'

- import_tasks: ../../cluster/tasks/drop_ins.yml
  vars: {cluster_unit: notebook-sync}

- name: run notebook-sync
  service:
    name: notebook-sync
    state: started
    enabled: true
    daemon_reload: true
    restart_when_newer: ${notebook_unit_inputs}

- name: verify that notebook-sync answers
  answering_daemon: {name: notebook-sync, request: ["${cluster_notebook_command}", --seconds=600, ping]}

- name: note that the files are kept
  set_fact:
    notebook_prepared: true
