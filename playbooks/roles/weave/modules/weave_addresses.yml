doc: Repairs one kind of fault in the addresses and connections of Weave's router.
args:
  program: {type: path, doc: The program weave-addresses., example: /usr/local/sbin/weave-addresses}
  options: {type: list, doc: Its options., example: "[--weave, /usr/local/bin/weave, --hosts, node0=192.168.199.108, --alive-ports, '22']"}
  kind: {type: [returned, conflict, lost, host, leaked], doc: The kind of fault., example: leaked}
probes:
  found: {command: ["${program}", list, "${kind}", "${options}"], read: json}
requires:
  - that: "!found.problem??"
    message: ${found.problem!}
properties:
  peers_not_retried:
    when: kind == "returned"
    now: found[kind]
    wanted: '"none"'
    steps: &repair [{run: ["${program}", repair, "${kind}", "${options}"]}]
  conflict_with_peers: {when: kind == "conflict", now: "found[kind]", wanted: '"none"', steps: *repair}
  lost_peers: {when: kind == "lost", now: "found[kind]", wanted: '"none"', steps: *repair}
  wrong_host_address: {when: kind == "host", now: "found[kind]", wanted: '"none"', steps: *repair}
  reserved_without_container: {when: kind == "leaked", now: "found[kind]", wanted: '"none"', steps: *repair}
footprint:
  - {observes: running containers}
  - {observes: Weave router}
  - {observes: running service, name: [docker.service]}
