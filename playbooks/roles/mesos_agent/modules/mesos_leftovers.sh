#!/bin/sh
# usage: AGENT    Prints the containers that it does not know.
# An agent removes such containers when it starts: one that does not answer is left to the tasks that start it, like docker.
# The containers come first, so that none that starts in between counts as unknown.
names=$(docker ps --filter name=^mesos- --format '{{.Names}}' 2>/dev/null) && [ -n "$names" ] || exit 0
# shellcheck disable=SC2002 # Without authentication there is no such file.
known=$(cat /run/mesos-agent/login 2>/dev/null | curl -qgfsS --config - --max-time 10 "http://$1/containers" 2>/dev/null) || exit 0
for name in $names; do
  id=$(echo "$name" | sed 's/[.]executor$//; s/^mesos-//; s/.*[.]//')
  case $known in *"$id"*) ;; *) echo "$name" ;; esac
done
