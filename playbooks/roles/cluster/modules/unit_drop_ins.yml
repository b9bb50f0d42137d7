doc: Reports what overrides a setting of a unit's own file, or gives its daemon other flags. With repair, it disables such flags.
args:
  name:
    doc: The service, or a timer with its suffix, whose file is in /etc/systemd/system.
    example: http-proxy
  host:
    doc: The name of the host, for the warning.
    example: node0
  accepted:
    type: list
    default: []
    doc: The paths of files that may do so.
    example: "[/etc/systemd/system/http-proxy.service.d/override.conf]"
  refuse:
    type: bool
    default: false
    doc: Whether another drop-in that overrides a setting fails the task. Otherwise it causes a warning.
    example: true
  variables:
    default: ''
    doc: A regular expression for the start of the environment variables that the daemon reads as flags.
    example: MESOS_
  packaged:
    type: bool
    default: false
    doc: Whether the unit comes from a package. Only its command line is compared then, and nothing is refused.
    example: true
  repair:
    type: bool
    default: false
    doc: Whether to turn the lines with other flags into comments. A later task must restart the daemon.
    example: true
  config_file:
    default: ''
    doc: The daemon.json of dockerd, whose settings can depend on a drop-in.
    example: /etc/docker/daemon.json
  needed_because:
    type: list
    default: []
    doc: Further reasons why the daemon needs the lines of other files. With any, none is disabled.
    example: "[docker_settings has hosts]"
vars:
  kind: ${packaged?then("packaged", "")}
  lines: ${found?split("\n")?filter(line -> line?has_content)}
  # One reason keeps all files, accepted or not: without one file's command line, another's variables can take effect.
  reasons: ${needed_because + lines?filter(line -> line?starts_with("because "))?map(line -> line?keep_after(" "))}
  foreign: ${lines?filter(line -> !line?starts_with("because ") && !accepted?seq_contains(line?keep_before(" ")))}
  repaired: >-
    ${foreign?filter(line -> repair && (line?starts_with("the process ")
    || !reasons?has_content && line?matches("[^ ]+ (sets (ExecStart|EnvironmentFile)|adds [^ ]+)")))}
  left: ${foreign?filter(line -> !repaired?seq_contains(line))}
  refused: ${left?filter(line -> refuse && !packaged && line?contains(" sets "))}
  advice: |
    ${left?join(", ")}, which the unit ${name} declares otherwise.
    <#if reasons?has_content>
    The daemon may need these lines, since ${reasons?join(", and ")}. To keep a file, add its path to cluster_accepted_drop_ins.
    <#else>
    To keep a file, add its path to cluster_accepted_drop_ins. Otherwise remove these lines, and run on one host at a time:
        systemctl daemon-reload && systemctl restart ${name}
    </#if>
probes:
  found: {script: [unit_drop_ins.sh, "${name}", "${variables}", "${kind}", "${config_file}"], concurrent: true}
expects:
  - that: refused?has_content || !left?has_content
    message: On ${host}, ${advice}
properties:
  overrides:
    when: refused?has_content
    now: left?join(", ")
    wanted: '"none"'
    refuse: ${advice}
  flags:
    when: repair
    now: repaired?join(", ", "as declared")
    wanted: '"as declared"'
    steps: [{script: [unit_drop_ins-repair.sh, "${name}", "${kind}", "${repaired}"]}]
footprint:
  - {affects: "/etc/systemd/system/${name}.service", when: repair}
  - {affects: "/etc/systemd/system/${name}.service.d", tree: true, when: repair}
  - {affects: "/etc/default/${name}", when: repair && packaged}
