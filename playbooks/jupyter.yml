# Runs the notebook: a service of the Mesos framework on the container network that all hosts share.

- import_playbook: mesos-secret.yml
  when: "!mesos_secret??"

- name: services on Mesos
  hosts: mesos_framework
  gather_facts: false
  roles:
    - mesos_service

- name: leftovers of services
  hosts: mesos_agent
  gather_facts: false
  tasks:
    - import_role: {name: mesos_agent, tasks_from: leftovers}
      when: ((hostvars[groups.mesos_framework?first].mesos_services_status.rc)!0) != 0

- name: wait for the services
  hosts: mesos_framework
  gather_facts: false
  tasks:
    - import_role: {name: mesos_service, tasks_from: wait}
