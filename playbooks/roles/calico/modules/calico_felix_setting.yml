doc: Sets a parameter of Felix for all nodes. A running Felix restarts by itself to read it.
args:
  name:
    doc: The parameter.
    example: UsageReportingEnabled
  value:
    doc: Its value.
    example: "'false'"
  calicoctl:
    type: path
    default: /usr/local/bin/calicoctl
    doc: The program calicoctl. It finds its datastore in the environment of the task.
    example: /usr/local/bin/calicoctl
probes:
  found:
    command: ["${calicoctl}", config, get, "${name}", --raw=felix]
    concurrent: true
properties:
  value:
    now: found
    wanted: value
    steps: [{run: ["${calicoctl}", config, set, "${name}", "${value}", --raw=felix]}]
footprint: []
