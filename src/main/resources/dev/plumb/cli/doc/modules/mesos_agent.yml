notes:
  - >-
    A change of the hostname, port, attributes or resources gives the agent a new ID and loses its tasks, so it needs `allow_agent_id_change`. The agent is not drained first: frameworks relaunch its tasks. From Mesos 1.5 on, additions need no permission with the reconfiguration policy `additive`.
