# Installs etcd on the hosts of the group etcd, as one cluster. Docker stores its networks in it.

- import_playbook: alone.yml

- name: etcd
  hosts: ${groups.etcd![]}
  gather_facts: false
  roles:
    - etcd

- name: etcd clients
  hosts: ~(etcd|docker)$
  gather_facts: false
  tasks:
    - import_role: {name: etcd, tasks_from: certificates}
      when: bool(etcd_tls) && ((groups.docker)![])?filter(host -> !groups.etcd?seq_contains(host))?has_content
    - import_role: {name: calico, tasks_from: defaults}
    - import_role: {name: cluster, tasks_from: login_commands}
