doc: Turns the BGP sessions between all nodes on or off.
args:
  state: {type: ['on', 'off', warn], doc: "With warn, the mesh stays as it is, and causes a warning if it is off.", example: warn}
  calicoctl:
    type: path
    default: /usr/local/bin/calicoctl
    doc: The program calicoctl. It finds its datastore in the environment of the task.
    example: /usr/local/bin/calicoctl
probes:
  found: {command: ["${calicoctl}", config, get, nodeToNodeMesh], concurrent: true}
expects:
  - that: state != "warn" || found != "off"
    message: >-
      Calico's BGP mesh is off, so a host has routes to the containers of the others only through BGP peers of your own. To turn it on, set
      "calico_mesh: true". To keep it off, set "calico_mesh: false".
properties:
  mesh:
    when: state != "warn"
    now: found
    wanted: state
    steps: [{run: ["${calicoctl}", config, set, nodeToNodeMesh, "${state}"]}]
