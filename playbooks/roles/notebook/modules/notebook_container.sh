#!/bin/sh
# usage: MARKING_TARGET [SOURCE TARGET]...
# Prints "ID STATE", and "ID old SOURCE" for each difference. A container keeps what it mounted at its start.
# An overlay marks a deleted file with a device. "docker diff" would read the whole image, which can take a minute.
# shellcheck disable=SC3013 # dash has -ef.
systemctl is-active --quiet docker.service || exit 0
found=$(timeout 60 docker ps --filter "volume=$1" --filter 'name=^(mesos-|jupyter[.])' --quiet) || exit
shift
for id in $found; do
  shown=$(docker inspect --format '{{.State.Pid}} {{.State.Status}}' "$id") || continue
  echo "$shown" | { read -r pid state
    echo "$id $state"
    upper=$(sed -n 's|^[^/]*/ / .*upperdir=\([^,]*\).*|\1|p' "/proc/$pid/mountinfo")
    [ ! -d "$upper" ] || (cd "$upper" && find usr opt -type c -printf "$id old image without /%p\n" -quit 2>/dev/null)
    printf '%s\n' "$@" | while read -r source && read -r target; do
      ! grep -qsF " $target " "/proc/$pid/mountinfo" || [ "$source" -ef "/proc/$pid/root$target" ] ||
        cmp -s -- "$source" "/proc/$pid/root$target" || echo "$id old $source"
    done; }
done
