# title: start again
# Arguments: "unit" or "container", its name, the user whose unit it is, and "restart" or "reload". The next comparison shows whether it has worked.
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
  ask_docker restart -- "$2"
fi
exit 0
