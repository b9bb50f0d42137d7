#!/bin/sh
# usage: CONTAINER...
for id; do
  # So that plumb status counts no crash.
  systemd-cat -t plumb-replaces echo "$id"
  docker stop "$id" || ! docker inspect "$id" >/dev/null || exit
done
# The scheduler hears of the end a moment later.
sleep 2
