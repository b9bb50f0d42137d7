# In place of:
#     mesos-agent --master URL --containerizers docker --work_dir DIRECTORY

- name: check the settings
  assert:
    that: mesos_agent_url?has_content == mesos_agent_checksum?has_content
    fail_msg: >-
      The URL of the agent's program needs its digest. mesos_agent_url is "${mesos_agent_url}", mesos_agent_checksum
      "${mesos_agent_checksum}".

# The first change: if the download fails, nothing has been stopped yet.
- import_tasks: ../../mesos_program/tasks/main.yml
  vars:
    mesos_program_url: ${mesos_agent_url}
    mesos_program_checksum: ${mesos_agent_checksum}
    mesos_program: ${mesos_agent_program}

- name: install the packages
  apt:
    name: ${mesos_agent_packages}
    update_cache: true
    install_recommends: false

- name: create the directories
  file:
    path: ${item}
    state: directory
    mode: '0755'
  loop: ${["/etc/mesos", mesos_agent_work_dir] + bool(mesos_from_package)?then(["/var/lib/mesos/cni"], [])}

- import_tasks: ../../mesos_program/tasks/secrets.yml
  vars:
    mesos_secrets_dir: ${mesos_agent_secrets_dir}
  when: bool(mesos_authentication)

- name: write the credential of the agent
  copy:
    dest: ${mesos_agent_secrets_dir}/own.json
    content: |
      {"principal": "plumb", "secret": "${mesos_secret}"}
    mode: '0600'
    owner: root
    group: root
  no_log: true
  when: bool(mesos_authentication)
  register: mesos_own_written

- name: check for hybrid cgroups
  stat:
    path: /sys/fs/cgroup/unified/cgroup.procs
    get_checksum: false
  register: mesos_hybrid_cgroups
  when: bool(mesos_from_package)

- name: write the unit
  template:
    src: mesos-agent.service.ftl
    dest: ${mesos_agent_unit_file}
    mode: '0644'
  register: mesos_unit_written

- import_tasks: ../../cluster/tasks/drop_ins.yml
  vars: {cluster_unit: mesos-agent}

- import_tasks: ../../mesos_program/tasks/announce_restart.yml
  vars:
    mesos_program: ${mesos_agent_program}

- name: run the agents
  mesos_agent:
    master: ${mesos_zk}
    ip: ${mesos_agent_address}
    hostname: ${mesos_agent_hostname}
    port: ${mesos_agent_port}
    containerizers: ${mesos_agent_containerizers}
    attributes: ${mesos_agent_attributes}
    resources: ${mesos_agent_resources}
    work_dir: ${mesos_agent_work_dir}
    flags: >-
      ${combine(bool(mesos_from_package)?then(mesos_agent_package_flags, {}),
      bool(mesos_authentication)?then(mesos_agent_authentication_flags, {}), mesos_agent_more_flags)}
    login_file: /run/mesos-agent/login
    settings_file: ${mesos_agent_settings_file}
    # The files of a package keep the time of its build; dpkg's list has that of the installation.
    restart_when_newer: >-
      ${[mesos_agent_unit_file, mesos_agent_program] + bool(mesos_from_package)?then(["/var/lib/dpkg/info/aventer-mesos.list"], [])
      + bool(mesos_authentication)?then(["accepted.json", "login", "own.json"]?map(name -> mesos_agent_secrets_dir + "/" + name), [])}
    allow_agent_id_change: ${mesos_allow_agent_id_change}
    patience: ${mesos_agent_patience}

- name: remove credentials that are no longer used
  file:
    path: ${item}
    state: absent
  loop:
    - ${mesos_agent_secrets_dir}
    - /run/mesos-agent
  when: '!bool(mesos_authentication)'

- import_tasks: logs.yml
  when: int(container_log_megabytes) > 0
