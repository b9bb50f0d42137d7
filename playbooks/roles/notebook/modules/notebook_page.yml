doc: Requires that the notebook lists its files for a request with the token, and for no other, and can open them. An apply waits until it does.
args:
  url: {doc: The notebook or its proxy., example: "http://127.0.0.1:8888"}
  token_file: {default: '', doc: "The file with the token. Without one, the files are not requested.", example: /etc/plumb-cluster/jupyter-token}
  opens: {type: bool, default: true, doc: "Whether to request the pages that open a notebook. They are slow, and the same through each proxy.", example: false}
  patience: {type: int, default: 180, doc: The seconds to wait., example: 60}
  advice: {default: '', doc: What to print if the time is up., example: Read the journal.}
probes:
  found: {script: [notebook_page.sh, "${url}", "${token_file}", "${opens?c}"], concurrent: true}
properties:
  page:
    now: found
    wanted: '"served"'
    steps: [{script: [notebook_page.sh, "${url}", "${token_file}", "${opens?c}", "${patience}"], input: "${advice}"}]
footprint:
  - {observes: running containers}
  - {observes: Calico node}
  - {observes: Weave router}
  - {observes: swarm service, name: jupyter}
  - {observes: running service, name: [docker.service, http-proxy.service, jupyter-relay.service]}
