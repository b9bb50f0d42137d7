# Checks that the hosts can take the roles that the inventory assigns to them, before anything is changed. Read-only.
# In a new cluster, a problem of one host stops all. A running cluster is repaired without a host that is unreachable or not ready.

- name: preflight
  hosts: ~(etcd|docker|zookeeper|mesos_master|mesos_agent|mesos_framework|proxy)$
  gather_facts: false
  roles:
    - preflight
