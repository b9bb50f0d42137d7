#!/bin/sh
# The containers end first, so that the agent still reports that. Otherwise the masters would wait for its return.
set -e
stop_containers() {
  systemctl is-active --quiet docker.service || return 0
  for id in $(docker ps --quiet --filter name=^mesos-); do
    docker stop "$id" || ! docker inspect "$id" >/dev/null
  done
}
stop_containers
sleep 3
systemctl disable --now mesos-agent.service
stop_containers
