# The purpose of the cluster: all hosts have the notebook's files, and every proxy serves it, on whichever host it runs.

- name: verify the notebook's files
  hosts: docker
  gather_facts: false
  tasks:
    - import_role: {name: notebook, tasks_from: copies}
      when: bool(notebook_keep_files)

- name: verify the notebook
  hosts: proxy:docker
  gather_facts: false
  tasks:
    - import_role: {name: notebook, tasks_from: page}
      when: group_names?seq_contains("proxy")
    - import_role: {name: notebook, tasks_from: kernel}
      when: group_names?seq_contains("docker")
    - import_role: {name: calico, tasks_from: felix}
      when: stack == "mesos" && network_provider == "calico" && group_names?seq_contains("docker")
    - import_role: {name: notebook, tasks_from: announce}
    - import_role: {name: backup, tasks_from: first}
      when: backup_schedule?has_content && group_names?seq_contains("docker")
    - import_role: {name: notebook, tasks_from: addresses}

# Last, because it must not prevent the repair of anything else.
- name: verify the members of etcd
  hosts: ${groups.etcd![]}
  gather_facts: false
  tasks:
    - import_role: {name: etcd, tasks_from: other_members}
