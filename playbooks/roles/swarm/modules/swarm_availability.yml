doc: Sets whether the swarm gives tasks to a node. It runs on a manager.
args:
  host: {doc: The node's name in the inventory., example: node1}
  availability: {type: [active, pause, drain, keep], doc: As for "docker node update". drain ends the node's tasks; keep changes nothing., example: active}
vars:
  present: ${node?keep_after(" ")?lower_case}
probes:
  node: {script: [swarm_availability.sh, "${host}"], regex: '^(.+)$'}
expects:
  - that: availability != "keep" || !node?has_content || present == "active"
    message: The node ${host} has the availability ${present}, and gets no tasks. Set swarm_availability for it to active, or to ${present} to accept that.
properties:
  availability:
    when: node?has_content
    now: present
    wanted: (availability == "keep")?then(present, availability)
    steps: [{run: [docker, node, update, "--availability=${availability}", '${node?keep_before(" ")}']}]
footprint:
  - {resource: running containers, state: affected}
