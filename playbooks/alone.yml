# The first play of a playbook that changes a part of the cluster. Within cluster.yml, stack.yml has done this.
- name: a part of the cluster
  hosts: ~(etcd|docker|zookeeper|mesos_master|mesos_agent|mesos_framework|proxy)$
  gather_facts: false
  tasks:
    - when: "!upgrade_is_marked??"
      vars: {upgrade_is_partial: true}
      block:
        - import_role: {name: upgrade, tasks_from: refuse}
        - import_role: {name: upgrade, tasks_from: mark}
