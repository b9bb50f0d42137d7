# Refuses hosts that run the other stack, and a swarm that has lost its quorum, before anything is installed.

- name: stack
  hosts: docker
  gather_facts: false
  tasks:
    - import_role: {name: stack}
    - import_role: {name: swarm, tasks_from: quorum}
      when: stack == "swarm"
