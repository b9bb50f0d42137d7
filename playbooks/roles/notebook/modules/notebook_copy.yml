doc: Requires that a host has the same notebook files as the others, and restarts a Syncthing that is stuck.
args:
  program: {type: list, doc: notebook_sync.py with its options., example: "[notebook_sync.py, --dir=/srv/notebooks, --config=/etc/config.xml]"}
  hosts: {type: list, doc: The hosts to which it must be connected., example: "[node0, node1]"}
  patience: {type: int, default: 180, doc: The seconds to wait without any progress., example: 60}
probes:
  found: {command: ["${program}", status, "${hosts}"]}
properties:
  copy:
    now: found
    wanted: '"current"'
    steps:
      - run: [systemctl, restart, notebook-sync.service]
      - run: ["${program}", "--seconds=${patience}", settle, "${hosts}"]
footprint: []
