doc: Reports a drop-in that overrides a setting of a unit's own file. It changes no drop-in.
args:
  name:
    doc: The service, whose file is in /etc/systemd/system.
    example: http-proxy
  host:
    doc: The name of the host, for the warning.
    example: node0
  accepted:
    type: list
    default: []
    doc: The paths of drop-ins that may do so.
    example: "[/etc/systemd/system/http-proxy.service.d/override.conf]"
  refuse:
    type: bool
    default: false
    doc: Whether another one fails the task. Otherwise it causes a warning.
    example: true
vars:
  foreign: ${found?split("\n")?filter(line -> line?has_content && !accepted?seq_contains(line?keep_before(" sets ")))}
  advice: |
    ${foreign?join(", ")}, which the unit ${name} declares otherwise.
    To keep a drop-in, add its path to cluster_accepted_drop_ins. Otherwise remove it, and run on one host at a time:
        systemctl daemon-reload && systemctl restart ${name}
probes:
  found: {script: [unit_drop_ins.sh, "${name}"], concurrent: true}
expects:
  - that: refuse || !foreign?has_content
    message: On ${host}, ${advice}
properties:
  overrides:
    when: refuse && foreign?has_content
    now: foreign?join(", ")
    wanted: '"none"'
    refuse: ${advice}
footprint: []
