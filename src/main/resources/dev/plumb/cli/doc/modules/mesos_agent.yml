notes:
  - >-
    A change of the hostname, port, attributes or resources gives the agent a new ID and loses its tasks, so it needs `allow_agent_id_change`. The agent is not drained first: frameworks relaunch its tasks. From Mesos 1.5 on, additions need no permission with the reconfiguration policy `additive`.
  - If an agent fails with new files, plumb [restores the former ones](../reference/cluster-reference.md#a-setting-that-stops-a-daemon).
returns:
  registered: Whether the agent reports that it is registered.
examples: |
  - name: an agent on each host
    mesos_agent:
      master: zk://192.168.199.108:2181,192.168.199.109:2181,192.168.199.110:2181/mesos
      ip: ${ansible_host}
