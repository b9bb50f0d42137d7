# title: read the log of
# Arguments: "unit" or "container", its name, the user whose unit it is, and the time of the first list. Older lines may have former secrets.
# include services.sh
if [ "$1" = unit ]; then
  unit=$2 since=$4
  if [ -z "$3" ]; then set -- "--unit=$unit"; else uid=$(id -u -- "$3"); set -- "_UID=$uid" "_SYSTEMD_USER_UNIT=$unit" + "_UID=$uid" "USER_UNIT=$unit"; fi
  # With --since, some versions take the first --lines instead of the last.
  journalctl --quiet --no-pager --output=cat --since="@$since" "$@" 2>/dev/null | tail -n LOG_LINES
  main=$(manager show -p MainPID -- "$unit")
  complaints "$unit" "${main#*=}" 2>/dev/null | uniq | tail -n 4
else
  log=$(ask_docker logs --tail LOG_LINES --since "$4" -- "$2" 2>&1) && printf '%s\n' "$log"
  [ -z "$PLUMB_TESTED" ] || { main=$(ask_docker inspect --type container --format '{{.State.Pid}}' -- "$2") && complaints "/$2" "$main" | grep '^nginx -t: '; } 2>/dev/null
  # shellcheck disable=SC2016 # variables of the template
  ask_docker inspect --type container --format '{{with .State.Health}}{{if .FailingStreak}}{{$last := ""}}{{range .Log}}{{$last = printf "The health check has ended with status %v. %s" .ExitCode .Output}}{{end}}{{$last}}{{end}}{{end}}' -- "$2" 2>/dev/null | head -n LOG_LINES
fi
exit 0
