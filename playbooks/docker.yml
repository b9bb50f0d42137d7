# Runs docker on every host of the group docker, with etcd as the cluster store of its networks.

- import_playbook: alone.yml

- name: docker answers
  hosts: docker
  gather_facts: false
  tasks:
    - import_role: {name: docker, tasks_from: answering}
      when: "!docker_asked??"

- name: docker
  hosts: docker
  gather_facts: false
  roles:
    - {role: stack, vars: {stack_wanted: mesos}}
    - docker
