doc: Ends the containers of the scheduler's services whose image has been replaced, so that it launches them again.
args:
  images: {type: list, doc: The names of the services' images., example: "[jupyter:latest]"}
  rebuilt: {type: list, default: [], doc: "In a check, those that earlier tasks would replace.", example: "[jupyter:latest]"}
vars:
  # Prints "ID NAME current" or "ID NAME old". A container may end at any time.
  list: |
    systemctl is-active --quiet docker.service || exit 0
    ids=$(timeout 60 docker ps --quiet --filter name=^mesos-) || exit
    [ -z "$ids" ] || docker inspect --format '{{.Id}} {{.Config.Image}} {{.Image}}' $ids | while read -r id name runs; do
      named=$(docker image inspect --format '{{.Id}}' -- "$name") || continue
      if [ "$named" = "$runs" ]; then echo "$id $name current"; else echo "$id $name old"; fi
    done
  # The scheduler hears of the end a moment later.
  stop: 'for id; do docker stop "$id" || ! docker inspect "$id" >/dev/null || exit; done; sleep 2'
  outdated: >-
    ${found?split("\n")?filter(line -> line?has_content)?map(line -> line?split(" "))
    ?filter(task -> images?seq_contains(task[1]) && (task[2] == "old" || rebuilt?seq_contains(task[1])))}
probes:
  found: {command: [sh, -c, "${list}"]}
properties:
  image:
    when: outdated?has_content
    now: '"an old " + outdated?map(task -> task[1])?join(", ")'
    wanted: '"the current one, in a new container"'
    steps: [{run: [sh, -c, "${stop}", sh, "${outdated?map(task -> task[0])}"]}]
footprint: []
