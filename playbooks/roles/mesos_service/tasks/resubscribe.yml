# A master accepts another principal for a framework only until an agent has reported that framework. When mesos_authentication changes,
# the masters refuse the agents until those have changed too. A scheduler that subscribes in between keeps its tasks.
- name: check for a scheduler
  stat:
    path: ${mesos_scheduler_unit_file}
  register: mesos_scheduler_unit

- when: mesos_scheduler_unit.stat.exists
  block:
    - import_tasks: credential.yml

    - name: subscribe with the new credential
      shell:
        cmd: >-
          systemctl restart mesos-scheduler &&
          '${mesos_scheduler_program}' subscribed --config='${mesos_scheduler_config}' --seconds=${mesos_services_patience}
      when: ((mesos_credential_written.changed)!false) || ((mesos_credential_removed.changed)!false)
