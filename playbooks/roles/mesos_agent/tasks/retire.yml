- name: retire the agent of a host that has left its group
  mesos_former_agent: {unit_file: "${mesos_agent_unit_file}"}
  register: mesos_agent_retired
