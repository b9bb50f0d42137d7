doc: Disconnects the endpoints that a shared network still has after the containers of all hosts were removed, as after a restore of etcd.
args:
  network: {doc: The network. It need not exist., example: calico}
probes:
  found: {script: [docker_dead_endpoints.sh, "${network}"]}
properties:
  endpoints:
    now: found?trim?has_content?then(found?trim, "none")
    wanted: '"none"'
    steps: [{run: [xargs, -n1, docker, network, disconnect, --force, --, "${network}"], input: "${found}"}]
footprint: []
