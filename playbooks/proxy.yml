# Runs the HTTP proxy: every host of the group proxy forwards requests on port 8888 to the notebook.

- import_playbook: alone.yml

- name: http proxy
  hosts: proxy
  gather_facts: false
  roles:
    - http_proxy
