doc: Turns the BGP sessions between all nodes on or off.
args:
  state: {type: ['on', 'off'], doc: Whether each node has a session with each other., example: 'on'}
  calicoctl:
    type: path
    default: /usr/local/bin/calicoctl
    doc: The program calicoctl. It finds its datastore in the environment of the task.
    example: /usr/local/bin/calicoctl
probes:
  found: {command: ["${calicoctl}", config, get, nodeToNodeMesh], concurrent: true}
properties:
  mesh:
    now: found
    wanted: state
    steps: [{run: ["${calicoctl}", config, set, nodeToNodeMesh, "${state}"]}]
footprint: []
