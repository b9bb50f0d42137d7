# title: keep the former images
# Tags the image of each running container as plumb-held:CONTAINER. With PLUMB_RELEASES it removes these tags, and
# the image of a container that has lost it since becomes plumb-former:CONTAINER, unless it has another name.
# The status is always 0.
# shellcheck disable=SC2086 # lists of IDs and names
exec >/dev/null 2>&1
set -f
# A request would start a stopped dockerd through its socket.
if [ -z "$DOCKER_HOST$DOCKER_CONTEXT" ] && systemctl is-active docker.socket && ! systemctl is-active docker.service; then exit 0; fi
ids=$(docker ps --all --quiet) || exit 0
now=$(docker inspect --type container --format '{{.Name}} {{.Image}} {{if index .Config.Labels "com.docker.swarm.task.id"}}swarm{{else}}{{.State.Running}}{{end}}' $ids)
tags=$(docker image ls --no-trunc --filter 'reference=plumb-*' --format '{{.Repository}} {{.Tag}} {{.ID}}') || exit 0

# An interrupted run has left its tags, so this also comes first.
needless=$(printf '%s\n' "$tags" | while read -r kind name image; do
  case $kind in
    plumb-held)
      case $now in *"/$name $image "*) ;; *)
        docker rmi "plumb-former:$name" >&2
        # docker refuses to remove an image with two names by its ID.
        docker image inspect --format '{{range .RepoTags}}{{println .}}{{end}}' "$image" | grep -qvE '^(plumb-(held|former):|$)' ||
          docker tag "$image" "plumb-former:$name" || continue ;;
      esac
      echo "$kind:$name" ;;
    # Containers that are named after their release would fill the disk.
    plumb-former) case $now$tags in *"/$name "* | *"plumb-held $name "*) ;; *) echo "$kind:$name" ;; esac ;;
  esac
done)
[ -z "$needless" ] || docker rmi $needless
[ "$PLUMB_RELEASES" ] || printf '%s\n' "$now" | while read -r name image runs; do
  [ "$runs" != true ] || docker tag "$image" "plumb-held:${name#/}"
done
exit 0
