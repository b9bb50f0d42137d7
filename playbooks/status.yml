# Gathers what "plumb status" shows: each host prints one JSON object. Read-only.

- name: status
  hosts: ~(etcd|docker|zookeeper|mesos_master|mesos_agent|mesos_framework|proxy)$
  gather_facts: false
  roles:
    - status
