# The whole cluster, in the order of its dependencies.
#
#     ./plumb up                      on the hosts of inventory/hosts.yml
#     ./plumb up --lab                on three disposable hosts on this machine
#     ./plumb check playbooks/cluster.yml -i inventory/lab.yml

- import_playbook: preflight.yml

# Most of the following plays send requests to dockerd.
- name: docker answers
  hosts: docker
  gather_facts: false
  tasks:
    - import_role: {name: docker, tasks_from: answering}

- import_playbook: stack.yml

# Before the daemons: their repair may need a rule that is gone.
- name: packet filters and links
  hosts: ~(etcd|docker|zookeeper|mesos_master|mesos_agent|mesos_framework|proxy)$
  gather_facts: false
  tasks:
    - import_role: {name: firewall, tasks_from: in_up}
    - import_role: {name: links, tasks_from: in_up}
    - import_role: {name: upgrade, tasks_from: mark}

- import_playbook: ports.yml
- import_playbook: packages.yml
- import_playbook: notebook-files.yml
- import_playbook: secrets.yml
- import_playbook: backup-schedule.yml
- import_playbook: swarm.yml
  when: stack == "swarm"
- import_playbook: etcd.yml
  when: stack == "mesos"
- import_playbook: docker.yml
  when: stack == "mesos"

# The longest build needs only dockerd, so it runs beside the next plays.
- name: images
  hosts: docker
  gather_facts: false
  tasks:
    - import_role: {name: images, tasks_from: begin}
      when: stack == "mesos"

- import_playbook: calico.yml
  when: stack == "mesos" && network_provider == "calico"
- import_playbook: weave.yml
  when: stack == "mesos" && network_provider == "weave"
# Before the scheduler's plays: they have one host, so their failure ends the run.
- import_playbook: proxy.yml
  when: stack == "mesos"
# Before the agents, which may get a task at once.
- import_playbook: images.yml
  vars: {images_begun: true}
  when: stack == "mesos"
- import_playbook: mesos.yml
  when: stack == "mesos"
- import_playbook: jupyter.yml
  when: stack == "mesos"
- import_playbook: verify.yml
  when: stack == "mesos"
