#!/bin/sh
# Prints "ID NAME" and "current", "old" or "disconnected". A container may end at any time.
systemctl is-active --quiet docker.service || exit 0
ids=$(timeout 60 docker ps --quiet --filter name=^mesos-) || exit
format='{{.Id}} {{.Config.Image}} {{.Image}} {{len .NetworkSettings.Networks}}:{{.State.Running}}:{{.HostConfig.NetworkMode}}'
# shellcheck disable=SC2086 # One argument for each ID.
[ -z "$ids" ] || docker inspect --format "$format" $ids | while read -r id name runs networks; do
  named=$(docker image inspect --format '{{.Id}}' -- "$name") || continue
  case $networks in *:container:*) state=current ;; 0:true:*) state=disconnected ;; *) state=current ;; esac
  if [ "$named" = "$runs" ]; then echo "$id $name $state"; else echo "$id $name old"; fi
done
