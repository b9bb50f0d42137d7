#!/bin/sh
# Prints "KIND PATH". dockerd creates its directories only when it starts, and answers without them.
# shellcheck disable=SC3013 # dash has -ef.
pid=$(systemctl show --property=MainPID --value docker.service) || exit
[ "$pid" != 0 ] || exit 0
containerd=$(systemctl show --property=MainPID --value containerd.service) || exit
[ "$containerd" = 0 ] || [ "/proc/$pid/ns/mnt" -ef "/proc/$containerd/ns/mnt" ] || ! grep -qa -e --containerd= "/proc/$pid/cmdline" ||
  [ "$(systemctl show --property=MountFlags --value docker.service)" = shared ] || [ "/proc/$pid/ns/mnt" -ef /proc/1/ns/mnt ] || echo mounts
[ -z "$(find /run/docker.sock -perm -o+w 2>/dev/null)" ] || systemctl show --property=SocketMode docker.socket | grep -q '[2367]$' || echo socket
runc=$(command -v runc) && ! "$runc" --version 2>&1 | grep -q '^spec: ' && echo runtime "$runc"
root=$(find "/proc/$pid/fd" -lname '*/volumes/metadata.db*' -printf '%l' -quit 2>/dev/null)
root=$(dirname "$(dirname "$root")")
[ "$root" != . ] || exit 0
[ -d "$root/containers" ] || echo directory "$root/containers"
[ -d "$root/tmp" ] || grep -qa DOCKER_TMPDIR= "/proc/$pid/environ" || echo directory "$root/tmp"
for file in "$root"/image/overlay2/layerdb/sha256/*/cache-id; do
  [ -s "$file" ] || continue
  link=
  { read -r id <"$file"; read -r link <"$root/overlay2/$id/link"; } 2>/dev/null
  [ -n "$link" ] && [ -d "$root/overlay2/l/$link" ] || [ ! -e "$file" ] || { echo layer "$root"; break; }
done
