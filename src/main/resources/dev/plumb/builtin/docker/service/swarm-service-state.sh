# title: docker service inspect
# Prints a line each: the swarm, the services, the tasks, the nodes, each network, and on request each secret and config.

# include host/docker/fail-if-stopped.sh
info=$(timeout 60 docker info --format '{{json .Swarm}}') || exit 1
printf '%s\n' "$info"
printf '%s' "$info" | grep -q '"ControlAvailable":true,"Error":""' || exit 0
# include builtin/docker/engine-api.sh
services=$(api "/services?status=true&filters=%7B%22name%22:%5B%22$1%22%5D%7D") || exit 1
printf '%s\n' "$services"
if printf '%s' "$services" | grep -qF "\"Spec\":{\"Name\":\"$1\""; then
  api "/tasks?filters=%7B%22service%22:%5B%22$1%22%5D%7D" && api /nodes || exit 1
else
  printf '[]\n[]\n'
fi
shift
for network in "$@"; do
  api "/networks/$network?scope=swarm" 2>&1 || [ "$answer" != "${answer%404}" ] || { echo "$answer" >&2; exit 1; }
done
[ -z "$PLUMB_STORED_FILES" ] || for kind in secret config; do
  timeout 60 docker $kind ls --format "$kind {{.Name}} {{.ID}}" || exit 1
done
