# title: compare the services
# As list-services.sh, but first gives services that were just started the time to die.
# Arguments: the time of the first list, the running containers of that list, and its running units.
# include services.sh
# include settle.sh
since=$1 former=$2 young='' early=''
shift 2
found=$(services "$@")
[ "$PLUMB_SETTLE" = 0 ] || settle "$@" 2>/dev/null
# One may have died while the list was read.
[ -z "$young" ] || found=$(services "$@")
printf '%s\n' "$found"
if [ -n "$early" ]; then
  echo @early yes
  # The next run looks for these processes.
  (
# include engine/drift/record-directory.sh
    { [ -O "$d" ] && [ ! -h "$d" ]; } || exit
    [ ! -O "$d/young" ] || while IFS=' ' read -r process name run; do
      case $early in *" $name "*) ;; *) early="$early$process $name $run$IFS" ;; esac
    done <"$d/young"
    rm -f "$d/young" && umask 077 && set -C && printf %s "$early" >"$d/young"
  ) 2>/dev/null
fi
# Only docker's events tell a container that was stopped from one that has crashed.
for name in $former; do
  case $found in *"/$name running "*) continue ;; *@containers*) ;; *) break ;; esac
  echo @events
  ask_docker events --since "$since" --until "$(($(date +%s) + 1))" --filter type=container --filter event=start --filter event=kill --filter event=die \
    --format '{{.Actor.Attributes.name}} {{.Action}} {{index .Actor.Attributes "signal"}}{{index .Actor.Attributes "exitCode"}}' 2>/dev/null
  break
done
exit 0
