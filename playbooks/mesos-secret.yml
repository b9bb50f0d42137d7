# Provides mesos_secret, which the roles of Mesos need with mesos_authentication: true.

- name: secret of Mesos
  hosts: ${(groups.mesos_master![]) + (groups.mesos_agent![]) + (groups.mesos_framework![])}
  gather_facts: false
  tasks:
    - import_role: {name: cluster_secrets, tasks_from: mesos}
      when: bool(mesos_authentication)
