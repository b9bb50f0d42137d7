doc: Moves the notebook's files and their history to another directory of the host.
args:
  config: {type: path, doc: "The configuration of notebook-sync, which names the present directory.", example: /etc/plumb-notebooks/config.json}
  dir: {type: path, doc: The directory that the files must be in., example: /srv/notebooks}
probes:
  former: {script: [notebook_move.sh, former, "${config}", "${dir}"], concurrent: true}
properties:
  directory:
    when: former?has_content
    now: former
    wanted: dir
    steps: [{script: [notebook_move.sh, move, "${config}", "${dir}"]}]
footprint:
  - {affects: "${dir}", tree: true}
  - {affects: "${config}"}
  - {resource: running service, name: notebook-sync.service, state: affected}
  - {resource: running containers, state: affected}
