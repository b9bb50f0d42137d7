#!/bin/sh
# The containers end first, so that the agent still reports that. Otherwise the masters would wait for its return.
set -e
containers() {
  ! systemctl is-active --quiet docker.service || docker ps --quiet --filter name=^mesos-
}
stop_containers() {
  ids=$(containers)
  for id in $ids; do
    docker stop "$id" || ! docker inspect "$id" >/dev/null
  done
}
# The agent accepts tasks until it stops, such as a service that the same apply has declared.
for _ in 1 2 3 4 5; do
  stop_containers
  sleep 3
  ids=$(containers)
  [ -n "$ids" ] || break
done
systemctl disable --now mesos-agent.service
stop_containers
