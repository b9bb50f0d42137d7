# In place of:
#     mesos-master --zk URL --quorum NUMBER --work_dir DIRECTORY

- name: check the settings
  assert:
    that:
      - "[1, 3, 5]?seq_contains(groups.mesos_master?size) || bool(cluster_allow_even)"
      - mesos_master_url?has_content == mesos_master_checksum?has_content
    fail_msg: >-
      Mesos needs 1, 3 or 5 masters (2 or 4 with cluster_allow_even: true), and the URL of the program needs its digest. The group mesos_master has
      ${groups.mesos_master?size}; mesos_master_url is "${mesos_master_url}", mesos_master_checksum "${mesos_master_checksum}".

# The first change: if the download fails, nothing has been stopped yet.
- import_tasks: ../../mesos_program/tasks/main.yml
  vars:
    mesos_program_url: ${mesos_master_url}
    mesos_program_checksum: ${mesos_master_checksum}
    mesos_program: ${mesos_master_program}

- name: install the packages
  apt:
    name: ${mesos_master_packages}
    update_cache: true
    install_recommends: false

- name: create the directories
  file:
    path: ${item}
    state: directory
    mode: '0755'
  loop:
    - /etc/mesos
    - ${mesos_master_work_dir}

- import_tasks: ../../mesos_program/tasks/secrets.yml
  vars:
    mesos_secrets_dir: ${mesos_master_secrets_dir}
  when: bool(mesos_authentication)

- name: write the unit
  template:
    src: mesos-master.service.ftl
    dest: ${mesos_master_unit_file}
    mode: '0644'
  register: mesos_unit_written

- import_tasks: ../../cluster/tasks/drop_ins.yml
  vars: {cluster_unit: mesos-master}

- import_tasks: ../../mesos_program/tasks/announce_restart.yml
  vars:
    mesos_program: ${mesos_master_program}

- name: run the masters
  mesos_master:
    zk: ${mesos_zk}
    masters: ${mesos_masters}
    ip: ${mesos_master_address}
    hostname: ${mesos_master_hostname}
    port: ${mesos_master_port}
    cluster: ${mesos_cluster}
    work_dir: ${mesos_master_work_dir}
    flags: ${combine(bool(mesos_authentication)?then(mesos_master_authentication_flags, {}), mesos_master_flags)}
    login_file: /run/mesos-master/login
    settings_file: ${mesos_master_settings_file}
    # The files of a package keep the time of its build; dpkg's list has that of the installation.
    restart_when_newer: >-
      ${[mesos_master_unit_file, mesos_master_program] + bool(mesos_from_package)?then(["/var/lib/dpkg/info/aventer-mesos.list"], [])
      + bool(mesos_authentication)?then(["accepted.json", "login"]?map(name -> mesos_master_secrets_dir + "/" + name), [])}
    allow_registry_loss: ${mesos_allow_registry_loss}
    allow_even: ${cluster_allow_even}
    patience: ${mesos_master_patience}

- name: remove credentials that are no longer used
  file:
    path: ${item}
    state: absent
  loop:
    - ${mesos_master_secrets_dir}
    - /run/mesos-master
  when: '!bool(mesos_authentication)'
