#!/bin/sh
# usage: WORK_DIRECTORY_OF_THE_AGENT    Prints "ID SERVICE" for each paused container of the swarm or the scheduler.
systemctl is-active --quiet docker.service || exit 0
found=$(timeout 60 docker ps --filter status=paused --format '{{.ID}} {{.Names}} {{.Label "com.docker.swarm.service.name"}}') || exit
echo "$found" | while read -r id name service; do
  case $name in
    jupyter-relay) service=$name ;;
    mesos-*)
      # Only the path of its sandbox has the id of the task, which the scheduler writes as SERVICE.DIGEST.TIME.
      run=${name#mesos-}
      service=$(printf '%s\n' "$1"/slaves/*/frameworks/*/executors/*/runs/"${run##*.}" |
        sed -nE 's|.*/executors/(.+)\.[0-9a-f]+\.[0-9]+/runs/.*|\1|p')
      ;;
  esac
  [ -z "$service" ] || echo "$id $service"
done
