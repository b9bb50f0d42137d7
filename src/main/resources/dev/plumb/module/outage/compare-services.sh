# title: compare the services
# As list-services.sh, but first gives services that were just started the time to die.
# Arguments: the time of the first list, the running containers of that list, and the units to describe.
# include services.sh
since=$1 former=$2 grace=GRACE_SECONDS most=MOST_SECONDS
shift 2
found=$(services "$@")
# Prints when each daemon was started or reloaded, and a part of the name of its control group.
# plumb itself follows those that restart.
starts() {
  time='' skip='' demand=''
  for line in $(printf '%s\n\n' "$found" | sed 's/^$/@/'); do
    case $line in
      @*) [ -z "$time" ] || [ -n "$skip" ] || [ "$demand" = xx ] || echo "$time /$unit"
        time='' skip='' demand='' ;;
      Id=*.service) unit=${line#Id=} ;;
      TriggeredBy=*.timer*) case "$IFS$*$IFS" in *"$IFS$unit$IFS"*) ;; *) skip=yes ;; esac ;;
      Id=*.socket | Id=*.timer | Type=oneshot | NRestarts=[1-9]* | ActiveState=inactive | ActiveState=failed) skip=yes ;;
      BusName=?* | UnitFileState=static) demand=x$demand ;;
      StateChangeTimestamp=?*) time=${line#* } time=${time% *} ;;
      /mesos-* | /k8s_*) ;;
      /*' running '*' false 0 '*' - '*) id=${line##* } line=${line#* false 0 } line=${line%%[.Z]*}
        echo "${line%T*} ${line#*T} $id" ;;
    esac
  done
}
# Prints for how many seconds a daemon has waited for a processor, judged by its three worst threads.
starved() {
  set +f
  # shellcheck disable=SC2046 # patterns of paths, one on each line
  cat /dev/null $(grep -lF -e "$1" /proc/[0-9]*/cgroup | sed 's|cgroup$|task/*/schedstat|') | cut -d ' ' -f 2 | sort -n | tail -n 3 | {
    sum=0
    while read -r nanoseconds; do sum=$((sum + nanoseconds)); done
    echo $((sum / 1000000000))
  }
} 2>/dev/null
young=
for entry in $(starts "$@" | sort -r); do
  { start=$(date -d "${entry% *}" +%s) && [ "$start" -ge "$since" ]; } || break
  young="$young$start ${entry##* }$IFS"
done
waited=0
for entry in $young; do
  # The total also ends the wait on a host whose clock was set back.
  while [ "$waited" -lt "$most" ]; do
    # The times have whole seconds.
    age=$(($(date +%s) - ${entry% *} - 1))
    [ "$age" -lt "$most" ] || break
    left=$((grace + $(starved "${entry#* }") - age))
    [ "$left" -gt 0 ] || break
    [ "$left" -le "$grace" ] || left=$grace
    sleep "$left"
    waited=$((waited + left))
  done
done
# One may have died while the list was read.
[ -z "$young" ] || found=$(services "$@")
printf '%s\n' "$found"
# Only docker's events tell a container that was stopped from one that has crashed.
for name in $former; do
  case $found in *"/$name running "*) continue ;; *@containers*) ;; *) break ;; esac
  echo @events
  ask_docker events --since "$since" --until "$(($(date +%s) + 1))" --filter type=container --filter event=start --filter event=kill --filter event=die \
    --format '{{.Actor.Attributes.name}} {{.Action}} {{index .Actor.Attributes "signal"}}{{index .Actor.Attributes "exitCode"}}' 2>/dev/null
  break
done
exit 0
