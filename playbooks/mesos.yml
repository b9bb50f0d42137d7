# Runs Mesos: masters elect a leader through ZooKeeper, agents register with that leader.

- import_playbook: mesos-secret.yml

- name: zookeeper
  hosts: zookeeper
  gather_facts: false
  roles:
    - zookeeper

- name: mesos masters
  hosts: mesos_master
  gather_facts: false
  roles:
    - mesos_master

- name: mesos agents
  hosts: mesos_agent
  gather_facts: false
  roles:
    - mesos_agent
