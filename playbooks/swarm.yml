# The stack "swarm": the hosts of the group docker form a docker swarm, which runs the notebook on an overlay network. Every host
# of the group proxy forwards requests to it. cluster.yml runs it with -e stack=swarm.

- import_playbook: alone.yml
- import_playbook: notebook-files.yml

- name: docker for the swarm
  hosts: docker
  gather_facts: false
  tasks:
    - import_role: {name: stack}
      vars: {stack_wanted: swarm}
    - import_role: {name: docker, tasks_from: swarm}

# Before a host joins, because the swarm may give it a task at once.
- name: images for the swarm
  hosts: docker
  gather_facts: false
  vars: &any_address
    # The swarm chooses the address of the container.
    notebook_listen_address: 0.0.0.0
  roles:
    - images

- name: swarm
  hosts: docker
  gather_facts: false
  vars: *any_address
  roles:
    - swarm

- name: http proxy for the swarm
  hosts: proxy
  gather_facts: false
  vars:
    http_proxy_default_target: http://127.0.0.1:${swarm_relay_port}
  tasks:
    - import_role: {name: swarm, tasks_from: relay}
    - import_role: {name: http_proxy}

- import_playbook: verify.yml
