doc: Restarts the unit notebook-sync if it does not answer on its port.
args:
  program: {type: path, doc: The command notebook-files., example: /usr/local/sbin/notebook-files}
probes:
  silent: {command: ["${program}", ping], read: status}
properties:
  daemon:
    now: (silent == 0)?then("answers", "no answer")
    wanted: '"answers"'
    steps:
      - run: [systemctl, restart, notebook-sync.service]
      - run: ["${program}", --seconds=120, ping]
footprint: []
