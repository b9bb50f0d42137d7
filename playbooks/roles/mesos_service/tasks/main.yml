# In place of:
#     python3 scheduler.py

- name: require exactly one scheduler
  assert:
    that: groups.mesos_framework?size == 1
    fail_msg: >-
      Two schedulers would launch every service twice. The group mesos_framework must have exactly one host, but has
      ${groups.mesos_framework?size}. When you move the framework to another host, stop and disable mesos-scheduler on the old one.

- name: install the packages
  apt:
    name: ${mesos_scheduler_packages}
    update_cache: true
    install_recommends: false

- name: create the directories
  file:
    path: ${item}
    state: directory
    mode: '0755'
  loop:
    - /usr/local/lib/mesos-scheduler
    - /etc/mesos-scheduler
    - /var/lib/mesos-scheduler

- name: install the scheduler
  copy:
    src: scheduler.py
    dest: ${mesos_scheduler_program}
    mode: '0755'

- import_tasks: credential.yml

- name: read the services that are declared now
  command:
    argv: [sh, -c, 'python3 -IS -m json.tool "$0" 2>/dev/null || echo "{}"', "${mesos_scheduler_config}"]
  register: mesos_declared_before
  changed_when: false
  check_mode: false

# The running scheduler rereads the file by itself: no restart.
- name: declare the services
  template:
    src: mesos-services.json.ftl
    dest: ${mesos_scheduler_config}
    mode: '0644'
  register: mesos_declared

- name: note whether the notebook would be replaced
  set_fact:
    mesos_notebook_replaced: ${before?filter(service -> (service.image!"") == jupyter_image && !after?map(other -> to_json(other))?seq_contains(to_json(service)))?has_content}
  vars:
    before: ${from_json(mesos_declared_before.stdout).services![]}
    after: ${from_json(template("../templates/mesos-services.json.ftl")).services}
  when: mesos_declared_before?? && mesos_declared.changed

- name: write the unit
  template:
    src: mesos-scheduler.service.ftl
    dest: ${mesos_scheduler_unit_file}
    mode: '0644'

- import_tasks: ../../cluster/tasks/drop_ins.yml
  vars: {cluster_unit: mesos-scheduler}

- name: run the scheduler
  service:
    name: mesos-scheduler
    state: started
    enabled: true
    daemon_reload: true
    restart_when_newer:
      - ${mesos_scheduler_unit_file}
      - ${mesos_scheduler_program}

# It touches this file once a second, unless it waits for other hosts.
- name: restart a scheduler that hangs
  answering_daemon:
    name: mesos-scheduler
    request: [sh, -c, 'while find "$0" -mmin +2 | grep -q .; do sleep 1; done', '${mesos_scheduler_state?keep_before_last("/")}/alive']
