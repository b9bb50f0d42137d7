doc: Resumes the paused containers of services.
args:
  names: {type: list, doc: The services., example: "[ssh-node0]"}
  work_dir: {type: path, doc: The working directory of the Mesos agent., example: /var/lib/mesos/agent}
vars:
  paused: ${found?split("\n")?filter(line -> names?seq_contains(line?keep_after(" ")))}
probes:
  found: {script: [paused_services.sh, "${work_dir}"], concurrent: true}
properties:
  containers:
    when: paused?has_content
    now: paused?map(line -> line?keep_after(" "))?sort?join(", ") + " paused"
    wanted: '"running"'
    steps: [{run: [docker, unpause, '${paused?map(line -> line?keep_before(" "))}']}]
footprint:
  - {resource: running containers, state: affected}
