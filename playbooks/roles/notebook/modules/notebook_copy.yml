doc: Requires that a host's copy follows the notebook's files, and names the files that were set aside.
args:
  program: {type: path, doc: The command notebook-files., example: /usr/local/sbin/notebook-files}
  hosts: {type: list, doc: The hosts that are up., example: "[node0, node1]"}
  patience: {type: int, default: 180, doc: The seconds to wait without any progress., example: 60}
probes:
  found: {command: ["${program}", check, "${hosts}"], read: json, concurrent: true}
expects:
  - that: "!found.warnings?has_content"
    message: ${found.warnings?join("\n")}
properties:
  copy:
    now: found.copy
    wanted: '"current"'
    steps:
      - run: [systemctl, restart, notebook-sync.service]
      - run: ["${program}", "--seconds=${patience}", settle, "${hosts}"]
footprint:
  - {observes: running containers}
  - {observes: running service, name: [docker.service, notebook-sync.service]}
