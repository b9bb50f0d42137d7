# Refuses hosts that run the other stack, a swarm that has lost its quorum, and edits that need a procedure, before any change.

- name: stack
  hosts: docker
  gather_facts: false
  tasks:
    - import_role: {name: stack}
    - import_role: {name: swarm, tasks_from: quorum}
      when: stack == "swarm"

- name: edits that need a procedure
  hosts: ~(etcd|docker|zookeeper|mesos_master|mesos_agent|mesos_framework|proxy)$
  gather_facts: false
  tasks:
    - import_role: {name: stack, tasks_from: changes}
    - import_role: {name: upgrade, tasks_from: refuse}
