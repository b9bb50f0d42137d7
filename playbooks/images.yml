# Provides the container images on the hosts of the group docker: built on one host, copied to the others.

- import_playbook: alone.yml

- name: images
  hosts: docker
  gather_facts: false
  roles:
    - images
