doc: Sets whether the swarm gives tasks to a node. It runs on a manager.
args:
  host: {doc: The node's name in the inventory., example: node1}
  availability: {type: [active, pause, drain], doc: As for "docker node update". drain ends the node's tasks., example: active}
vars:
  list: |
    systemctl is-active --quiet docker.service || exit 0
    timeout 30 docker node ls --filter "node.label=plumb.host=$1" --format '{{.ID}} {{.Availability}}'
probes:
  node: {command: [sh, -c, "${list}", sh, "${host}"], regex: '^(.+)$'}
properties:
  availability:
    when: node?has_content
    now: node?keep_after(" ")?lower_case
    wanted: availability
    steps: [{run: [docker, node, update, "--availability=${availability}", '${node?keep_before(" ")}']}]
footprint: []
