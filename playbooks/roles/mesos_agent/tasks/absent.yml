# Removes what tasks/main.yml sets up. curl stays: other programs may use it.
- name: stop the agent
  service: {name: mesos-agent, state: stopped, enabled: false, must_exist: false}

- name: stop the timer
  service: {name: mesos-logrotate.timer, state: stopped, enabled: false, must_exist: false}

- import_tasks: ../../mesos_program/tasks/absent.yml
  vars:
    mesos_program: ${mesos_agent_program}

- name: remove the files
  file:
    path: ${item}
    state: absent
  loop:
    - ${mesos_agent_unit_file}
    - ${mesos_agent_settings_file}
    - ${mesos_agent_work_dir}
    - ${mesos_agent_secrets_dir}
    - /etc/systemd/system/mesos-logrotate.service
    - /etc/systemd/system/mesos-logrotate.timer
    - /etc/mesos
    - /var/lib/mesos
