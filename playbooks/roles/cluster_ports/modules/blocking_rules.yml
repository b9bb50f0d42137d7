doc: Warns of packet filter rules that keep all of a host's packets from a port of the cluster, or redirect all that arrive for one.
args:
  ports:
    type: list
    doc: The TCP ports.
    example: "[2380, 8888]"
  host:
    doc: The name of the host, for the warning.
    example: node0
probes:
  found: {script: [blocking_rules.sh, "${ports}"], concurrent: true}
expects:
  - that: "!found?has_content"
    message: |-
      On ${host}, a rule that plumb has not added cuts off a port of the cluster. To remove it, run there:
          ${found?replace("\n", "\n    ")}
footprint: []
