# Generates the secrets of the cluster once, and gives them to hosts that lack them.

- name: token of the notebook
  hosts: docker
  gather_facts: false
  tasks:
    - import_role: {name: cluster_secrets, tasks_from: jupyter}
      when: bool(jupyter_authentication)
    - import_role: {name: cluster_secrets, tasks_from: ssh}
      when: bool(ssh_containers)
    - import_role: {name: notebook, tasks_from: container}
