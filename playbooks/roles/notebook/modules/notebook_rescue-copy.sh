#!/bin/sh
# usage: HOME DIRECTORY MARK CONTAINERS
# Status 1 of tar is for a file that changed meanwhile. Jupyter's runtime files have the token.
set -e
umask 022
[ -d "$2" ] || install -d -m 750 -- "$2"
mkdir -p -- "$2/incoming"
for id in $4; do
  [ "$3,$(docker inspect --format '{{.State.Status}}' "$id")" != frozen,running ] || docker pause "$id"
  root=/proc/$(docker inspect --format '{{.State.Pid}}' "$id")/root
  tar -cf "$2/.rescue" --format=posix --one-file-system --exclude=./.local/share/jupyter/runtime -C "$root$1" . || [ $? = 1 ]
  sync -- "$2/.rescue"
  mv -T -- "$2/.rescue" "$2/incoming/$(date +%s%N).tar"
  touch -- "$2/.$3-$id"
done
