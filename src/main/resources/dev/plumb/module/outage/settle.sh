# Defines "settle", which gives the daemons that were started since the first list the time to die.
# Times are hundredths of a second since the boot. PLUMB_SETTLE is the longest wait on an idle host.
# With PLUMB_EVIDENCE, a daemon that shows that it works gets one more second, unless PLUMB_DOUBTED names it.
# PLUMB_PORTS has the addresses on which the host listened before.

clock() { IFS=' ' read -r now _ </proc/uptime; now=${now%.*}${now#*.}; }
doze() { sleep 0.1 || sleep 1; }
# Prints a line for each daemon: the date and time of its start or reload, the same since the boot, its name, its process,
# the evidence that it can give, and a part of the name of its control group. plumb itself follows those that restart.
starts() {
  time='' skip='' demand='' exact=0 main=0 sign=port
  for line in $(printf '%s\n\n' "$found" | sed 's/^$/@/'); do
    case $line in
      @*) [ -z "$time" ] || [ -n "$skip" ] || [ "$demand" = xx ] || echo "$time $exact $unit $main $sign /$unit"
        time='' skip='' demand='' exact=0 main=0 sign=port ;;
      Id=*.service) unit=${line#Id=} ;;
      TriggeredBy=*.timer*) case "$IFS$*$IFS" in *"$IFS$unit$IFS"*) ;; *) skip=yes ;; esac ;;
      Id=*.socket | Id=*.timer | Type=oneshot | NRestarts=[1-9]* | ActiveState=inactive | ActiveState=failed) skip=yes ;;
      BusName=?* | UnitFileState=static) demand=x$demand ;;
      Type=notify*) sign=notified ;;
      ActiveState=*ing) sign=none ;;
      # systemd listens for it.
      TriggeredBy=*.socket*) [ "$sign" != port ] || sign=none ;;
      MainPID=*) [ -n "$PLUMB_USERS" ] || main=${line#*=} ;;
      StateChangeTimestamp=?*) time=${line#* } time=${time% *} ;;
      StateChangeTimestampMonotonic=*) exact=$((${line#*=} / 10000)) ;;
      /mesos-* | /k8s_*) ;;
      /*' running '*' false 0 '*' - '*) container=$line ;;
      +*) [ -z "$container" ] || container_start; container= ;;
    esac
  done
}
container_start() {
  main=${line%% *} main=${main#+} time=${container#* false 0 } time=${time%%[.Z]*}
  case $line in *' health='*) sign=healthy ;; *) sign=port ;; esac
  exact=$(sed 's/.*) //' "/proc/$main/stat" | cut -d ' ' -f 20)
  echo "${time%T*} ${time#*T} ${exact:-0} ${container%% *} $main $sign ${container##* }"
  time=
}
# Prints a file of each process in a control group.
files_of() (set +f; grep -lF -e "$1" /proc/[0-9]*/cgroup | sed "s|cgroup\$|$2|")
# Prints for how many whole seconds a daemon has waited for a processor, judged by its three worst threads.
starved() {
  set +f
  # shellcheck disable=SC2046 # patterns of paths, one on each line
  cat /dev/null $(files_of "$1" 'task/*/schedstat') | cut -d ' ' -f 2 | sort -n | tail -n 3 | {
    sum=0
    while read -r nanoseconds; do sum=$((sum + nanoseconds)); done
    echo $((sum / 1000000000))
  }
}
# Succeeds if no former address is missing, and the daemon has one of them.
listens_again() {
  open=$(listeners)
  for address in $PLUMB_PORTS; do
    case "$IFS$open" in *"$IFS$address "*) ;; *) return 1 ;; esac
  done
  held=$(files_of "$group" fd | xargs -r ls -l)
  for socket in $open; do
    case "$IFS$PLUMB_PORTS$IFS" in *"$IFS${socket% *}$IFS"*) case $held in *" socket:[${socket#* }]"*) return 0 ;; esac ;; esac
  done
  return 1
}
# Sets $proven to the time since which the daemon is known to work.
works() {
  case $sign in
    notified) proven=$begin; return ;;
    port) [ -n "$PLUMB_PORTS" ] && listens_again ;;
    healthy) [ "$(ask_docker inspect --format '{{.State.Health.Status}}' "$group")" = healthy ] ;;
    *) false ;;
  esac && clock && proven=$now
}
# A daemon may hand over to another process, and docker learns of an end a moment later.
has_died() {
  { [ "$main" != 0 ] && [ ! -d "/proc/$main" ]; } || return
  sign=none
  case $name in
    /*) main=$(ask_docker inspect --format '{{.State.Pid}}' "$group") ;;
    *) main=$(manager show -p MainPID -- "$name") main=${main#*=} ;;
  esac
  [ "${main:-0}" = 0 ]
}
read_entry() { IFS=' ' read -r begin name main sign group <<END
$1
END
}
# Returns when the daemon of an entry has died or is old enough, or with $proven when it works.
watch() {
  limit=$PLUMB_SETTLE proven=
  until has_died; do
    clock
    if [ $((now - begin)) -ge "$limit" ]; then
      limit=$((PLUMB_SETTLE + $(starved "$group") * 100))
      [ $((now - begin)) -lt "$limit" ] && [ $((now - begin)) -lt $((PLUMB_SETTLE + BUSY_SECONDS * 100)) ] || return 0
    fi
    ! works || return 0
    doze
  done
}
# Sets $young to an entry for each daemon that was started since the first list.
find_young() {
  young=
  for entry in $(starts "$@" | sort -r); do
    rest=${entry#* * } exact=${rest%% *}
    { start=$(date -d "${entry%" $rest"}" +%s) && [ "$start" -ge "$since" ]; } || break
    clock
    age=$(($(date +%s) - start))
    # The dates have whole seconds, and the time since the boot is off in some containers and after a suspend.
    [ $((now - exact)) -ge $((age * 100 - 110)) ] && [ $((now - exact)) -le $((age * 100 + 110)) ] || exact=$((now - (age > 0 ? age - 1 : 0) * 100))
    young="$young$exact ${rest#* }$IFS"
  done
}
# Sets $early to the process, the name and PLUMB_RUN for each daemon that has not had its whole time.
settle() {
  find_young "$@"
  early='' working=''
  for entry in $young; do
    read_entry "$entry"
    case "$IFS$PLUMB_DOUBTED$IFS" in *"$IFS$name$IFS"*) sign=none ;; esac
    [ -n "$PLUMB_EVIDENCE" ] || sign=none
    watch
    [ -z "$proven" ] || working="$working$proven $begin $name $main none $group$IFS"
  done
  for entry in $working; do
    read_entry "${entry#* }"
    until has_died; do
      clock
      [ $((now - begin)) -lt "$PLUMB_SETTLE" ] || break
      [ $((now - ${entry%% *})) -lt 100 ] || { early="$early$main $name $PLUMB_RUN$IFS"; break; }
      doze
    done
  done
}
