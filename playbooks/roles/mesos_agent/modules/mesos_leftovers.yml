doc: Removes containers of Mesos tasks that the agent does not know.
args:
  agent:
    doc: The agent's address and port.
    example: 192.0.2.1:5051
probes:
  leftovers: {script: [mesos_leftovers.sh, "${agent}"], concurrent: true}
properties:
  leftover_containers:
    now: leftovers?trim?replace("\n", ", ")
    wanted: '""'
    steps:
      - run: [docker, rm, --force, '${leftovers?word_list}']
footprint:
  - {observes: running containers}
  - {observes: running service, name: [docker.service, mesos-agent.service]}
