# Closes the ports of the cluster's programs for everybody but its hosts. It changes no other rule.

- name: ports
  hosts: ~(etcd|docker|zookeeper|mesos_master|mesos_agent|mesos_framework|proxy)$
  gather_facts: false
  tasks:
    - import_role: {name: cluster_ports}
      when: bool(cluster_firewall)
    - import_role: {name: cluster_ports, tasks_from: absent}
      when: "!bool(cluster_firewall)"
