# Keeps the notebook's files on every host of the group docker. It must run before anything that ends the notebook.

- name: files of the notebook
  hosts: docker
  gather_facts: false
  tasks:
    - import_role: {name: notebook, tasks_from: memory}
      when: "!notebook_host_memory??"
    - import_role: {name: notebook, tasks_from: find}
      when: "!notebook_runs_here??"
    - import_role: {name: notebook}
      when: "!notebook_prepared?? && bool(notebook_keep_files)"
