doc: Ends a notebook whose mounts no longer show the host's files or that has lost a program of its image, so that Mesos or the swarm starts another, and resumes a paused one.
args:
  mounts: {type: any, doc: "The mounts, each with source and target.", example: "[{source: /etc/token, target: /run/token}]"}
  only_with: {type: path, doc: The target of a mount that marks the containers., example: /home/calico}
  token_file: {type: path, required: false, doc: The file of the token if it is among the mounts., example: /etc/token}
vars:
  lines: ${found?split("\n")?filter(line -> line?has_content)}
  stale: ${unique(lines?filter(line -> line?contains(" old "))?map(line -> line?keep_after(" old ")))}
  paused: ${lines?filter(line -> line?ends_with(" paused"))?map(line -> line?keep_before(" "))}
  outdated: ${unique(lines?filter(line -> line?contains(" old "))?map(line -> line?keep_before(" ")))}
probes:
  found: {script: [notebook_container.sh, "${only_with}", "${flatten(mounts?map(mount -> [mount.source, mount.target]))}"], concurrent: true}
properties:
  container:
    when: paused?has_content
    now: '"paused"'
    wanted: '"running"'
    steps: [{run: [docker, unpause, "${paused}"]}]
  notebook:
    when: stale?has_content
    now: '"runs with an old " + stale?join(", ")'
    wanted: '"restarted, which ends its kernels"'
    steps:
      # So that plumb status counts no crash.
      - run: [sh, -c, 'systemd-cat -t plumb-replaces echo "$@"; docker stop "$@"', sh, "${outdated}"]
footprint:
  - {reads: "${token_file}", when: "token_file??"}
  - {observes: running containers}
  - {resource: running containers, state: affected}
