# Runs Mesos: masters elect a leader through ZooKeeper, agents register with that leader.

- import_playbook: alone.yml
- import_playbook: mesos-secret.yml
- import_playbook: zookeeper.yml

- name: mesos masters
  hosts: ${groups.mesos_master![]}
  gather_facts: false
  roles:
    - mesos_master

- name: credential of a running scheduler
  hosts: ${groups.mesos_framework![]}
  gather_facts: false
  tasks:
    - import_role: {name: mesos_service, tasks_from: resubscribe}

- name: mesos agents
  hosts: ${groups.mesos_agent![]}
  gather_facts: false
  roles:
    - mesos_agent
