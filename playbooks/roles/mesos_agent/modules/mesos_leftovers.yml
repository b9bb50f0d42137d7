doc: Removes containers of Mesos tasks that the agent does not know.
args:
  agent:
    doc: The agent's address and port.
    example: 192.0.2.1:5051
vars:
  # $1: agent. An agent removes such containers when it starts: one that does not answer is left to the tasks that start it, like docker.
  # The containers come first, so that none that starts in between counts as unknown.
  list: |
    names=$(docker ps --filter name=^mesos- --format '{{.Names}}' 2>/dev/null) && [ -n "$names" ] || exit 0
    known=$(cat /run/mesos-agent/login 2>/dev/null | curl -qgfsS --config - --max-time 10 "http://$1/containers" 2>/dev/null) || exit 0
    for name in $names; do
      id=$(echo "$name" | sed 's/[.]executor$//; s/^mesos-//; s/.*[.]//')
      case $known in *"$id"*) ;; *) echo "$name" ;; esac
    done
probes:
  leftovers: {command: [sh, -c, "${list}", sh, "${agent}"]}
properties:
  leftover_containers:
    now: leftovers?trim?replace("\n", ", ")
    wanted: '""'
    steps:
      - run: [sh, -c, 'docker rm --force $1', sh, "${leftovers}"]
