#!/bin/sh
# usage: HOME ADDRESS DIRECTORY MARK    Prints the notebooks whose work is only in their container.
systemctl is-active --quiet docker.service || exit 0
ids=$(timeout 60 docker ps --quiet) || { echo 'dockerd does not answer. To restart it: systemctl restart docker docker.socket' >&2; exit 1; }
# shellcheck disable=SC2086 # One argument for each ID.
[ -z "$ids" ] || docker inspect --format '{{.Id}} {{.State.Status}} {{.Config.WorkingDir}}
  service={{index .Config.Labels "com.docker.swarm.service.name"}} {{range .NetworkSettings.Networks}}ip={{.IPAddress}} {{end}}
  {{range .Mounts}}mount={{.Destination}} {{end}}' $ids | paste -d ' ' - - - | while read -r id state directory rest; do
  [ "$directory" = "$1" ] || continue
  case " $rest " in *" mount=$1 "*) continue ;; *" service=jupyter "* | *" ip=$2 "*) ;; *) continue ;; esac
  [ -e "$3/.$4-$id" ] && [ "$4,$state" != frozen,running ] || echo "$id"
done
