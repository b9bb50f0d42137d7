# title: start again
# Arguments: "unit" or "container", its name, the user whose unit it is, "restart" or "reload", the time of the first list,
# and the command of compose that selects its project, if it has one. The next comparison shows whether it has worked.
# With "compose" in place of "restart", it only replaces a container that the run has made.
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
  name=$2 remedy=$4 since=$5
  shift 5
  about() { ask_docker inspect --type container --format "$1" -- "$name"; }
  up() { DOCKER_HOST=unix:///var/run/docker.sock "$@" --detach --no-deps --no-build "$(about '{{index .Config.Labels "com.docker.compose.service"}}')"; }
  # A build or a pull has moved the name of the former image, unless that image still has a name in the same repository.
  name_former_image() {
    image=$(about '{{.Config.Image}}')
    former=$(ask_docker image inspect --format '{{.Id}} {{range .RepoTags}}{{.}} {{end}}' "plumb-held:$name") || return
    case ${image##*/} in *:*) repository=${image%:*} ;; *) repository=$image ;; esac
    repository=${repository#docker.io/}
    case $former in "$(about '{{.Image}}') "* | *" ${repository#library/}:"*) return 1 ;; esac
    ask_docker tag "plumb-held:$name" "$image"
  }
  id=$(about '{{.Id}}')
  # A command of the run has made it from files that are now restored. Without that command's variables, compose would make another one.
  if [ $# -gt 0 ] && [ "$(date -d "$(about '{{.Created}}')" +%s)" -ge "$since" ] && [ -z "$(about '{{index .Config.Labels "dev.plumb.restored"}}')" ] &&
    ! "$@" config --quiet 2>&1 | grep -q 'is not set'
  then
    up "$@" up
    ! name_former_image || up "$@" up --pull never || up "$@" up
  fi
  [ "$remedy" = compose ] || [ "$(about '{{.Id}}')" != "$id" ] || ask_docker restart -- "$name"
fi
exit 0
