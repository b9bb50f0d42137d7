# Provides mesos_secret, which the roles of Mesos need with mesos_authentication: true.

- name: secret of Mesos
  hosts: mesos_master:mesos_agent:mesos_framework
  gather_facts: false
  tasks:
    - import_role: {name: cluster_secrets, tasks_from: mesos}
      when: bool(mesos_authentication)
