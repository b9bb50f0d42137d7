# Removes what tasks/main.yml sets up, the services first. python3 stays: other programs may use it.
- name: check for the unit
  stat:
    path: ${mesos_scheduler_unit_file}
  register: mesos_scheduler_unit

- name: declare no services
  template:
    src: mesos-services.json.ftl
    dest: ${mesos_scheduler_config}
    mode: '0644'
  vars:
    mesos_declares_nothing: true
  when: mesos_scheduler_unit.stat.exists

# If Mesos no longer works, the services are removed with docker later.
- name: wait until no service runs
  command:
    argv:
      - ${mesos_scheduler_program}
      - wait
      - --config=${mesos_scheduler_config}
      - --seconds=30
    onlyif: systemctl is-active --quiet mesos-scheduler
    unless: ${mesos_scheduler_program} status --config=${mesos_scheduler_config}
  failed_when: false
  when: mesos_scheduler_unit.stat.exists

- name: stop the scheduler
  service:
    name: mesos-scheduler
    state: stopped
    enabled: false
  when: mesos_scheduler_unit.stat.exists

- name: remove the files
  file:
    path: ${item}
    state: absent
  loop:
    - ${mesos_scheduler_unit_file}
    - ${mesos_scheduler_config}
    - ${mesos_scheduler_config?keep_before_last("/")}/credential.json
    - ${mesos_scheduler_program}
    - ${mesos_scheduler_state}
    - /etc/mesos-scheduler
    - /usr/local/lib/mesos-scheduler
    - /var/lib/mesos-scheduler
