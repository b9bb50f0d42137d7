# Runs Calico on every host of the group docker: the network that containers on all hosts share.

- import_playbook: alone.yml

- name: calico
  hosts: docker
  gather_facts: false
  roles:
    - calico
