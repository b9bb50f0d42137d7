# Runs Weave on every host of the group docker: the alternative to Calico.

- import_playbook: alone.yml

- name: weave
  hosts: docker
  gather_facts: false
  roles:
    - weave
