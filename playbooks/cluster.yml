# The whole cluster, in the order of its dependencies.
#
#     ./plumb up                      on the hosts of inventory/hosts.yml
#     ./plumb up --lab                on three disposable hosts on this machine
#     ./plumb check playbooks/cluster.yml -i inventory/lab.yml

- import_playbook: preflight.yml
- import_playbook: stack.yml
- import_playbook: ports.yml
- import_playbook: notebook-files.yml
- import_playbook: secrets.yml
- import_playbook: swarm.yml
  when: stack == "swarm"
- import_playbook: etcd.yml
  when: stack == "mesos"
- import_playbook: docker.yml
  when: stack == "mesos"
- import_playbook: calico.yml
  when: stack == "mesos" && network_provider == "calico"
- import_playbook: weave.yml
  when: stack == "mesos" && network_provider == "weave"
- import_playbook: images.yml
  when: stack == "mesos"
- import_playbook: mesos.yml
  when: stack == "mesos"
- import_playbook: jupyter.yml
  when: stack == "mesos"
- import_playbook: proxy.yml
  when: stack == "mesos"
- import_playbook: verify.yml
  when: stack == "mesos"
