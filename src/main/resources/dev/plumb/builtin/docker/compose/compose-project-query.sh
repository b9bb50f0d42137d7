# title: docker compose config
# Arguments: the options that select the project.
# The sixth and seventh part are what an undo needs. The fifth part of the output is the text of the compose files. The fourth has "project" for a network, "project name" for a volume, and "project service name" for a container.

# include host/docker/fail-if-stopped.sh
# include builtin/docker/undo/inspect-containers.sh
docker compose version >/dev/null 2>&1 || exit 126
config=$(printf '%s' "$PLUMB_COMPOSE" | docker compose "$@" config --format json) || exit 125
hashes=$(printf '%s' "$PLUMB_COMPOSE" | docker compose "$@" config --hash '*') || exit 125
name=$(printf '%s\n' "$config" | sed -n 's/^  "name": "\(.*\)",*$/\1/p')
list() { docker ps --all --no-trunc --filter "label=PROJECT=$name" --filter label=com.docker.compose.oneoff=False --format "$1"; }
containers=$(list 'CONTAINER') || exit
differs() {
  printf '%s\n' "$containers" | while read -r _ _ _ hash _; do
    hash=${hash%+id}
    case $hashes in
      *"$hash"*) ;;
      *) echo yes ;;
    esac
  done
}
texts() {
  directory='' named=''
  while [ $# -gt 1 ]; do
    case $1 in
      --project-directory) directory=$2 ;;
      --file) named=yes; [ "$2" = - ] || cat -- "$2" ;;
    esac
    echo; shift 2
  done
  [ "$named" ] || for file in "$directory"/compose*.y*ml "$directory"/docker-compose*.y*ml; do
    [ ! -f "$file" ] || { cat -- "$file"; echo; }
  done
}
files=$(texts "$@")
set -- --profile '*' -p "$name" -f -
for alone in 0 1; do
  [ "$(differs)" ] || break
  ids=$(list '{{.Names}} {{.Label "com.docker.compose.service"}} {{.ID}}') || exit
  ids=$(echo "$ids" | sort)
  hashes=$hashes$(echo; printf '%s\n' "$config" |
    CONTAINERS=$ids awk -v alone=$alone 'AS_CREATED' |
    docker compose "$@" config --no-normalize --no-consistency --hash '*' 2>/dev/null)
done
printf '%s\0%s\0%s\0' "$config" "$hashes" "$containers"
docker network ls --filter label=PROJECT --format '{{.Label "PROJECT"}}' || exit
docker volume ls --filter label=PROJECT --format '{{.Label "PROJECT"}} {{.Name}}' || exit
list '{{.Label "PROJECT"}} {{.Label "com.docker.compose.service"}} {{.Names}}' || exit
printf '\0%s\0' "$files"
inspect_containers "label=PROJECT=$name" "$name" 2>/dev/null
exit 0
