# title: compare the services
# As list-services.sh, but first gives services that were just started the time to die.
# Arguments: the time of the first list, the running containers of that list, and its running units.
# include services.sh
# include settle.sh
# include engine/drift/record-directory.sh
since=$1 former=$2 young='' early='' watched=$d/young kept='' has_ended=''
shift 2
{ [ -O "$d" ] && [ ! -h "$d" ]; } || watched=
watch_later() (
  [ -n "$watched" ] || exit 0
  [ -n "$1" ] || exec rm -f "$watched"
  umask 077 && set -C && printf %s "$1" >"$watched.$$" && mv -f "$watched.$$" "$watched" || rm -f "$watched.$$"
) 2>/dev/null
# This run answers for the services that ran when it began. If it has replaced a process, the earlier run is not to blame.
[ ! -O "$watched" ] || while IFS=' ' read -r process name run; do
  # Only a newer format has this first line.
  [ "$process" != plumb_young ] || { watched=; break; }
  case "$IFS$*$IFS$former$IFS" in *"$IFS${name#/}$IFS"*) [ -d "/proc/$process" ] || { has_ended=yes; continue; } ;; esac
  kept="$kept$process $name $run$IFS"
done <"$watched"
[ -z "$has_ended" ] || watch_later "$kept"
found=$(services "$@")
[ "$PLUMB_SETTLE" = 0 ] || settle "$@" 2>/dev/null
# One may have died while the list was read.
[ -z "$young" ] || found=$(services "$@")
printf '%s\n' "$found"
if [ -n "$early" ]; then
  echo @early yes
  # The next run looks for these processes.
  for entry in $kept; do
    name=${entry#* }
    case $early in *" ${name%% *} "*) ;; *) early="$early$entry$IFS" ;; esac
  done
  watch_later "$early"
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
