# Prints the containers that the filter $1 selects, and the networks of the compose project $2. A NUL ends each part.
# shellcheck disable=SC2086 # lists of IDs
inspect_containers() {
  ids=$(docker ps --all --quiet --filter "$1" ${2:+--filter label=com.docker.compose.oneoff=False}) || return
  if [ -n "$ids" ]; then docker inspect --type container $ids || return; else echo '[]'; fi
  printf '\0'
  ids=
  [ -z "$2" ] || ids=$(docker network ls --quiet --filter "$1") || return
  if [ -n "$ids" ]; then docker network inspect $ids || return; else echo '[]'; fi
  printf '\0'
}
