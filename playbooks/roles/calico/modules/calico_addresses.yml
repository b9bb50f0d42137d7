doc: Releases fixed addresses whose container is gone.
args:
  program: {type: path, doc: The program calico-addresses. It finds its settings in the environment of the task., example: /usr/local/sbin/calico-addresses}
  addresses: {type: list, doc: The addresses., example: "[192.0.2.100]"}
  node: {doc: The name of this host in Calico., example: node0}
  of: {type: [own, lost], doc: Whether to look at this host's containers or at those of lost hosts., example: own}
probes:
  left: {command: ["${program}", list, "${of}", "${node}", "${addresses}"], concurrent: true}
properties:
  reserved_without_container:
    now: left?has_content?then(left?replace("\n", ", "), "none")
    wanted: '"none"'
    steps: [{run: ["${program}", release, "${of}", "${node}", "${addresses}"]}]
footprint:
  - {observes: running containers}
  - {observes: running service, name: [docker.service]}
