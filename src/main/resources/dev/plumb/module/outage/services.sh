# Defines "services", which prints the state of systemd's units and docker's containers.
# With PLUMB_USERS, it prints the units of the users' managers instead.
export LC_ALL=C TZ=UTC SYSTEMD_COLORS=0 PATH="$PATH:/snap/bin"
set -f
IFS='
'
uid='' since=''
limited() {
  if command -v timeout >/dev/null; then timeout 60 "$@"; else "$@"; fi
}
# The socket is named because the environment may lead to another machine.
ask_docker() { limited docker -H unix:///var/run/docker.sock "$@"; }
# Runs systemctl for the manager of the user $uid, or for the system's.
manager() {
  [ -n "$uid" ] || { systemctl "$@"; return; }
  set -- env -u DBUS_SESSION_BUS_ADDRESS "XDG_RUNTIME_DIR=/run/user/$uid" systemctl --user "$@"
  [ "$uid" = "$(id -u)" ] || set -- setpriv --reuid "$uid" --regid "$(id -g "$uid")" --clear-groups "$@"
  limited "$@"
}
# include reloads.sh
# include listeners.sh
running_timers='s/^\([^ ]*\.timer\)  *loaded  *active  *running .*/\1/p'
# include unchanged-units.sh
units() {
  [ -d /run/systemd/system ] || return 0
  list=$(manager list-units --plain --no-legend --full --type=service,socket,timer,path,mount,automount,swap) || { echo '@unread systemd'; return 0; }
  printf '@units\n%s\n@details\n' "$list"
  # Only its socket or timer tells a daemon from a job.
  kinds=$running_timers
  case $list in *@*.socket\ * | *@[0-9]*-*.service\ *) kinds=$kinds'; s/^\([^ ]*\.socket\) .*/\1/p' ;; esac
  names=$(printf '%s\n' "$list" "$@" | sed -n '/^user@/d; /^[^ ]*getty[@.]/d; /^[^ ]*  *[^ ]*  *active  *exited /d; s/^\([^ ]*\.service\)\( .*\)\{0,1\}$/\1/p; '"$kinds" | sort -u)
  without_unchanged
  [ -n "$names" ] || return 0
  # shellcheck disable=SC2086 # one name on each line
  shown=$(manager show -p Id,Names,LoadState,ActiveState,SubState,UnitFileState,NeedDaemonReload,DropInPaths,Transient,Job,Type,BusName,Result,ReloadResult,NRestarts,MainPID,TriggeredBy,PartOf,BindsTo,Requires,ExecMainCode,ExecMainStatus,ExecMainStartTimestamp,StateChangeTimestamp,StateChangeTimestampMonotonic,ConditionTimestamp,Accept,TimersCalendar,TimersMonotonic -- $names) || echo '@unread systemd'
  printf '%s\n' "$shown" "@notes$failures"
  # A service's own properties come before its Id.
  main='' restarts=0
  for line in $shown; do
    case $line in
      MainPID=*) main=${line#*=} ;;
      NRestarts=*) restarts=${line#*=} ;;
      Id=*.socket | Id=*.timer) unit=${line#*=} ;;
      Id=*.service)
        unit=${line#*=}
        [ "$restarts" = 0 ] || { last_end ended; former_end; }
        rejection "$unit" "$main"
        main='' restarts=0 ;;
      SubState=auto-restart*) former_end ;;
      DropInPaths=*) unread_drop_ins "$line " ;;
    esac
  done
}
# NeedDaemonReload misses a new directory of drop-ins.
unread_drop_ins() {
  set +f
  for file in "/etc/systemd/system/$unit.d"/*.conf "/run/systemd/system/$unit.d"/*.conf; do
    case $1 in *"/${file##*/} "*) ;; *) [ ! -s "$file" ] || echo "$unit unread drop-in" ;; esac
  done
  set -f
}
# A running unit has forgotten how it last ended. The IDs are those of "scheduled restart" and "failed with result".
last_end() {
  note=$1
  shift
  case $(journalctl --quiet --lines=2 "$@" --output=export --output-fields=MESSAGE_ID "${uid:+USER_}UNIT=$unit" MESSAGE_ID=5eb03494b6584870a536b337290809b3 MESSAGE_ID=d9b373ed55a64feb8242e02dbe79a49c) in
    '' | *=d9b373ed55a64feb8242e02dbe79a49c*) ;;
    *) echo "$unit $note 0" ;;
  esac
}
# The first list may only have named the unit.
former_end() { [ -z "$since" ] || last_end cycled --reverse --until "@$since"; }
# Prints the process of a dockerd that runs. A request would start a stopped one through its socket.
dockerd_process() {
  if read -r pid </var/run/docker.pid && [ -n "$pid" ] && [ -d "/proc/$pid" ]; then
    echo "$pid"
  elif systemctl is-active --quiet docker.socket; then
    systemctl show -p MainPID docker.service | sed -n 's/^MainPID=\([1-9]\)/\1/p'
  elif grep -Eq ' (/var)?/run/docker.sock$' /proc/net/unix; then
    set +f
    grep -lx dockerd /proc/[0-9]*/comm | cut -d / -f 3 | sort -n | head -n 1
  fi
}
# A mount of a single file keeps that file when a rename replaces it.
replaced_mounts() {
  ! grep -q '//deleted ' "/proc/$2/mountinfo" || echo "$1 replaced file"
}
containers() {
  { [ -w /var/run/docker.sock ] && command -v docker >/dev/null && pid=$(dockerd_process) && [ -n "$pid" ]; } || return 0
  ids=$(ask_docker ps -aq) || { echo '@unread docker'; return 0; }
  echo "@containers $pid"
  [ -n "$ids" ] || return 0
  format='{{.Name}} {{.State.Status}} {{.State.ExitCode}} {{.State.OOMKilled}} {{.RestartCount}} {{.State.StartedAt}} {{.State.FinishedAt}} {{or .HostConfig.RestartPolicy.Name "no"}} {{if index .Config.Labels "com.docker.swarm.task.id"}}swarm{{else}}-{{end}} {{with index .Config.Labels "com.docker.compose.project"}}{{urlquery .}}{{else}}-{{end}} {{.Id}}{{println}}+{{.State.Pid}}'
  format=$format'{{with index .State "Health"}} health={{.Status}} streak={{.FailingStreak}}{{range .Log}} checked={{urlquery .Start}} status={{.ExitCode}}{{end}}{{end}}'
  for key in Interval Retries StartPeriod; do
    format="$format{{with index .Config \"Healthcheck\"}}{{with index . \"$key\"}} $key={{.}}{{end}}{{end}}"
  done
  for key in service project.working_dir project.config_files project.environment_file; do
    format="$format{{with index .Config.Labels \"com.docker.compose.$key\"}} $key={{urlquery .}}{{end}}"
  done
  # shellcheck disable=SC2086 # one ID on each line
  shown=$(ask_docker inspect --type container --format "$format" $ids)
  # 1 is for a container that was removed meanwhile.
  [ $? -le 1 ] || echo '@unread docker'
  printf '%s\n' "$shown" @notes
  for line in $shown; do
    case $line in /*) name=${line%% *} ;; +[1-9]*) line=${line#+}; rejection "$name" "${line%% *}"; replaced_mounts "$name" "${line%% *}" ;; esac
  done
  case $shown in *' running 0 false '[1-9]*)
    ask_docker events --since 10m --until 0s --filter type=container --filter event=die --format '/{{.Actor.Attributes.name}} ended {{index .Actor.Attributes "exitCode"}}' ;;
  esac
}
# Root reads the managers of all users, and another user only their own.
users() {
  set +f; sockets=$(printf '%s\n' /run/user/[0-9]*/systemd/private); set -f
  for socket in $sockets; do
    uid=${socket#/run/user/} uid=${uid%%/*}
    if [ -S "$socket" ] && [ -w "$socket" ]; then echo "@user $(id -nu "$uid")"; units "$@" </dev/null; fi
  done
}
services() {
  [ -z "$PLUMB_TRAINING_RECORD" ] || { cat "$PLUMB_TRAINING_RECORD.services"; return; }
  [ -d /run/systemd/system ] || [ -S /var/run/docker.sock ] || return 0
  read -r boot </proc/sys/kernel/random/boot_id
  listed=$(date +%s)
  echo "@host $listed $(id -u) $boot"
  [ -z "$PLUMB_LISTS_PORTS" ] || { echo @ports; listeners; }
  [ -z "$PLUMB_USERS" ] || { echo "@system $(systemctl is-system-running)"; users "$@"; return; }
  # The pipe lets both run at the same time.
  { [ ! -d /run/systemd/system ] || echo "@system $(systemctl is-system-running)"; containers; } | { units "$@" </dev/null; cat; }
} 2>/dev/null
