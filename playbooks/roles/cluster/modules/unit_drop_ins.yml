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
  # Prints "PATH sets KEY". Most lists only grow, unless a drop-in empties them. Drop-ins that systemd has not loaded yet count too.
  list: |
    own=/etc/systemd/system/$1.service
    [ -f "$own" ] || exit 0
    loaded=$(systemctl show --property=DropInPaths --value -- "$1.service") || exit
    for file in $(printf '%s\n' $loaded "$own".d/*.conf "/run/systemd/system/$1.service.d"/*.conf | sort -u); do
      [ ! -f "$file" ] || awk -F '[ \t]*=[ \t]*' '
        { sub(/^[ \t]+/, ""); sub(/[ \t\r]+$/, "") }
        !/^[A-Za-z]+[ \t]*=/ || $1 == "Description" { next }
        NR == FNR { declared[$1]; same[$0]; next }
        $2 != "" && $1 ~ /^(After|Before|Wants|WantedBy|Documentation|Environment|ExecStartPre|Condition.*)$/ { next }
        ($1 in declared) && !($0 in same) && !seen[$1]++ { print FILENAME " sets " $1 }' "$own" "$file" || exit
    done
  foreign: ${found?split("\n")?filter(line -> line?has_content && !accepted?seq_contains(line?keep_before(" sets ")))}
  advice: |
    ${foreign?join(", ")}, which the unit ${name} declares otherwise.
    To keep a drop-in, add its path to cluster_accepted_drop_ins. Otherwise remove it, and run on one host at a time:
        systemctl daemon-reload && systemctl restart ${name}
probes:
  found: {command: [sh, -c, "${list}", sh, "${name}"]}
expects:
  - that: refuse || !foreign?has_content
    message: On ${host}, ${advice}
properties:
  overrides:
    when: refuse && foreign?has_content
    now: foreign?join(", ")
    wanted: '"refused until you remove the drop-in, or list it in cluster_accepted_drop_ins"'
    steps: [{run: [sh, -c, "# refuse the drop-in\ncat >&2; exit 1"], input: "${advice}"}]
footprint: []
