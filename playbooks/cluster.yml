# The whole cluster, in the order of its dependencies.
#
#     ./plumb up                      on the hosts of inventory/hosts.yml
#     ./plumb up --lab                on three disposable hosts on this machine
#     ./plumb check playbooks/cluster.yml -i inventory/lab.yml

- import_playbook: preflight.yml
- import_playbook: stack.yml
- import_playbook: ports.yml
- import_playbook: secrets.yml
- import_playbook: swarm.yml
  when: (stack!"mesos") == "swarm"
- import_playbook: etcd.yml
  when: (stack!"mesos") == "mesos"
- import_playbook: docker.yml
  when: (stack!"mesos") == "mesos"
- import_playbook: calico.yml
  when: (stack!"mesos") == "mesos" && (network_provider!"calico") == "calico"
- import_playbook: weave.yml
  when: (stack!"mesos") == "mesos" && (network_provider!"calico") == "weave"
- import_playbook: images.yml
  when: (stack!"mesos") == "mesos"
- import_playbook: mesos.yml
  when: (stack!"mesos") == "mesos"
- import_playbook: jupyter.yml
  when: (stack!"mesos") == "mesos"
- import_playbook: proxy.yml
  when: (stack!"mesos") == "mesos"

# The purpose of the cluster: every proxy reaches the notebook over the container network, on whichever host it runs.
- name: verify the notebook
  hosts: proxy
  gather_facts: false
  tasks:
    - name: wait for the notebook
      wait_for:
        host: ${jupyter_address}
        port: ${jupyter_port}
        timeout: 60
        msg: >-
          The notebook does not answer, although Mesos reports it as running. If it answers where it runs, the network between the
          hosts drops the containers' packets, as most clouds do: set calico_ipip: always. To see where it runs and why it does not
          answer, run on ${groups.mesos_framework?first}: journalctl -u mesos-scheduler -n 20
      when: (stack!"mesos") == "mesos"
