#!/bin/sh
# usage: CONTAINER...
for id; do
  docker stop "$id" || ! docker inspect "$id" >/dev/null || exit
done
# The scheduler hears of the end a moment later.
sleep 2
