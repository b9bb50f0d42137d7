# title: health check of
# Arguments: a container that has never run, and members of JSON that override those of its configuration.
# docker's command line can only set a check that a shell runs. If the image has none, this creates the container again.
docker cp --follow-link -- "$1:/bin/sh" - >/dev/null 2>&1 && exit
config=$(docker inspect --type container --format '{{json .Config}}' -- "$1") || exit
rest=$(docker inspect --type container \
  --format '"HostConfig":{{json .HostConfig}},"NetworkingConfig":{"EndpointsConfig":{{json .NetworkSettings.Networks}} }' -- "$1") || exit
docker rm --volumes -- "$1" >/dev/null || exit
# dockerd merges a repeated member into the earlier one.
printf '%s,%s,%s}' "${config%?}" "$2" "$rest" | {
  set -- "/containers/create?name=$1"
  # include builtin/docker/undo/create-object.sh
}
