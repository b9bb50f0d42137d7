doc: Retires the agent of a host that has left the group mesos_agent. The scheduler launches its services on other hosts.
args:
  unit_file: {type: path, doc: The file of the agent's unit. An agent with another unit is left alone., example: /etc/systemd/system/mesos-agent.service}
probes:
  unit: {file: "${unit_file}"}
  shown: {command: [systemctl, show, '--property=ActiveState,UnitFileState', mesos-agent.service]}
properties:
  agent:
    when: unit?starts_with("# Written by plumb")
    now: shown?matches("(?s).*(=active|=activating|=enabled).*")?then("in service", "stopped, with its containers")
    wanted: '"stopped, with its containers"'
    steps: [{script: [mesos_former_agent.sh]}]
footprint:
  - {resource: running service, name: mesos-agent.service, state: absent}
  - {resource: enabled service, name: mesos-agent.service, state: absent}
  - {resource: running containers, state: affected}
