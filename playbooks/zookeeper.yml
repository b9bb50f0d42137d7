# Runs ZooKeeper on the hosts of the group zookeeper, as one ensemble.

- name: zookeeper
  hosts: ${groups.zookeeper![]}
  gather_facts: false
  roles:
    - zookeeper
