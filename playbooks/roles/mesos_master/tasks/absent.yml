# Removes what tasks/main.yml sets up. curl stays: other programs may use it.
- name: stop the master
  service: {name: mesos-master, state: stopped, enabled: false, must_exist: false}

- import_tasks: ../../mesos_program/tasks/absent.yml
  vars:
    mesos_program: ${mesos_master_program}

- name: remove the files
  file:
    path: ${item}
    state: absent
  loop:
    - ${mesos_master_unit_file}
    - ${mesos_master_settings_file}
    - ${mesos_master_work_dir}
    - ${mesos_master_secrets_dir}
    - /etc/mesos
    - /var/lib/mesos
