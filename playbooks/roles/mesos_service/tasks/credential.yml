# The scheduler reads the file whenever it subscribes.
- when: bool(mesos_authentication)
  block:
    - import_tasks: ../../mesos_program/tasks/require_secret.yml

    - name: write the credential of the scheduler
      copy:
        dest: ${mesos_scheduler_config?keep_before_last("/")}/credential.json
        content: |
          {"principal": "plumb", "secret": "${mesos_secret}"}
        mode: '0600'
        owner: root
        group: root
      no_log: true
      register: mesos_credential_written

- name: remove the credential of the scheduler
  file:
    path: ${mesos_scheduler_config?keep_before_last("/")}/credential.json
    state: absent
  register: mesos_credential_removed
  when: '!bool(mesos_authentication)'
