# Upgrades the packages of each host and reboots it, one host at a time. It stops if the cluster does not recover.
#
#     plumb apply playbooks/update.yml
#     plumb apply playbooks/update.yml -e '{update_hosts: [node2]}'
#
# The notebook moves before its host is updated, which ends its kernels. That host comes last, so the notebook moves once.

- name: prepare the update
  hosts: &cluster ~(etcd|docker|zookeeper|mesos_master|mesos_agent|mesos_framework|proxy)$
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - import_role: {name: status, tasks_from: read}
    - import_role: {name: update, tasks_from: prepare}

- name: update the hosts without the notebook
  hosts: *cluster
  gather_facts: false
  serial: 1
  any_errors_fatal: true
  tasks:
    - import_role: {name: update}
      when: update_turn == "first"

- name: update the host of the notebook
  hosts: *cluster
  gather_facts: false
  serial: 1
  any_errors_fatal: true
  tasks:
    - import_role: {name: update}
      when: update_turn == "last"
