# Runs the notebook: a service of the Mesos framework on the container network that all hosts share.

- import_playbook: alone.yml
- import_playbook: mesos-secret.yml
  when: "!mesos_secret??"

- import_playbook: notebook-files.yml

- name: hand over the notebook's files
  hosts: docker
  gather_facts: false
  tasks:
    - import_role: {name: notebook, tasks_from: handover}
      when: bool(notebook_keep_files)

- name: services on Mesos
  hosts: ${groups.mesos_framework![]}
  gather_facts: false
  pre_tasks:
    - import_role: {name: notebook, tasks_from: memory}
      when: "!cluster_host_memories?has_content"
  roles:
    - mesos_service

- name: former agents
  hosts: >-
    ${(groups.mesos_agent![])?has_content?then(difference(unique(flatten(["etcd", "docker", "zookeeper", "mesos_master", "mesos_framework", "proxy"]
    ?map(group -> groups[group]![]))), groups.mesos_agent), [])}
  gather_facts: false
  tasks:
    - import_role: {name: mesos_agent, tasks_from: retire}

- name: leftovers of services
  hosts: ${groups.mesos_agent![]}
  gather_facts: false
  tasks:
    - import_role: {name: mesos_agent, tasks_from: leftovers}

- name: wait for the services
  hosts: ${groups.mesos_framework![]}
  gather_facts: false
  tasks:
    - import_role: {name: mesos_service, tasks_from: wait}
