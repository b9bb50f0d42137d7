# title: start again
# Arguments: "unit" or "container", its name, the user whose unit it is, "restart" or "reload", the time of the first list,
# and the command of compose that selects its project, if it has one. The next comparison shows whether it has worked.
# include services.sh
if [ "$1" = unit ]; then
  [ -z "$3" ] || uid=$(id -u -- "$3") || exit 0
  [ "$(manager show -p NeedDaemonReload -- "$2")" = NeedDaemonReload=no ] || manager daemon-reload
  # A unit that has failed too often refuses to start.
  manager reset-failed -- "$2"
  manager "$4" -- "$2"
elif [ "$4" = reload ]; then
  ask_docker kill --signal HUP -- "$2"
else
  name=$2 since=$5
  shift 5
  about() { ask_docker inspect --type container --format "$1" -- "$name"; }
  id=$(about '{{.Id}}')
  # A command of the run has made it from files that are now restored. Without that command's variables, compose would make another one.
  if [ $# -gt 0 ] && [ "$(date -d "$(about '{{.Created}}')" +%s)" -ge "$since" ] && [ -z "$(about '{{index .Config.Labels "dev.plumb.restored"}}')" ] &&
    ! "$@" config --quiet 2>&1 | grep -q 'is not set'
  then
    DOCKER_HOST=unix:///var/run/docker.sock "$@" up --detach --no-deps --no-build "$(about '{{index .Config.Labels "com.docker.compose.service"}}')"
  fi
  [ "$(about '{{.Id}}')" != "$id" ] || ask_docker restart -- "$name"
fi
exit 0
