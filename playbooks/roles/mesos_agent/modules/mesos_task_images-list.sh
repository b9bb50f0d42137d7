#!/bin/sh
# Prints "ID NAME current" or "ID NAME old". A container may end at any time.
systemctl is-active --quiet docker.service || exit 0
ids=$(timeout 60 docker ps --quiet --filter name=^mesos-) || exit
# shellcheck disable=SC2086 # One argument for each ID.
[ -z "$ids" ] || docker inspect --format '{{.Id}} {{.Config.Image}} {{.Image}}' $ids | while read -r id name runs; do
  named=$(docker image inspect --format '{{.Id}}' -- "$name") || continue
  if [ "$named" = "$runs" ]; then echo "$id $name current"; else echo "$id $name old"; fi
done
