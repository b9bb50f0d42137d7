# Defines "rejection", for daemons that take the signal for a reload and keep their configuration if the new one is wrong.
# Others fail their ExecReload or end, which systemd shows.

reload_daemons='nginx|postgres|postmaster|haproxy'
# Arguments: a unit or /CONTAINER, and its main process. Prints why it has rejected its last reload.
complaints() {
  read -r program <"/proc/$2/comm" || return
  case $1:$program in
    *:nginx) nginx_test "$@" | grep . || nginx_complaints "$@" ;;
    *:postgres | *:postmaster)
      # Each line is a LOG. "Contains errors" also follows a correct setting that needs a restart.
      own_log "$@" | grep -aF "[$(inner_pid "$2")]" | awk '/received SIGHUP/ { all = bad = ""; next } { all = all $0 "\n" }
        /was not reloaded|no changes were applied|invalid value for parameter|outside the valid range|requires a .* value/ { bad = 1 } END { if (bad) printf "%s", all }' ;;
    # Version 2.6 reports nothing to systemd, but its master executes itself with the count of failures in a row.
    [!/]*:haproxy)
      manager show -p StatusText,StateChangeTimestamp -- "$1" | tr '\n' ' ' | grep 'Reload failed' ||
        tr '\0' '\n' <"/proc/$2/environ" | tr '|' '\n' | grep '^type=m;' | grep -o 'reloads=[0-9]*;failedreloads=[1-9][0-9]*' ;;
  esac
}
inner_pid() { sed -n 's/^NSpid:.*[^0-9]//p' "/proc/$1/status"; }
# The third argument is the earliest time, for a container.
own_log() {
  case $1 in /*) ask_docker logs --tail 500 --since "${3:-0}" -- "${1#/}" 2>&1; return ;; esac
  file=/proc/$2/fd/2
  # PostgreSQL's collector names its file.
  [ -f "$file" ] || file=$(sed -n 's/^stderr //p' "/proc/$2/cwd/current_logfiles")
  case $file in /*) ;; *) file=/proc/$2/cwd/$file ;; esac
  if [ -f "$file" ]; then tail -c 262144 "$file"; else journalctl --quiet --boot --output=cat --lines=100 "_PID=$2"; fi
}
# "nginx -s reload" reads the files itself, and sends no signal if they are wrong. No validator has seen those of a container.
nginx_test() {
  case " $PLUMB_TESTED " in *" ${1#/} "*) ;; *) return ;; esac
  # The title of the master has its program, and the options that select its files.
  # shellcheck disable=SC2046 # one word on each line
  ask_docker exec -- "${1#/}" $(tr '\0 ' '\n' <"/proc/$2/cmdline" | awk 'NR == 4 || last ~ /^-[cp]$/ || /^-[cp]$/ { print } { last = $0 }') -qt 2>&1 |
    sed -n 's/.*\[emerg\] \([0-9]*#[0-9]*: \)\{0,1\}/nginx -t: /p' | uniq
}
# A reload replaces all workers. So it has failed if the master has logged an emergency since they were started.
nginx_complaints() {
  mark="[emerg] $(inner_pid "$2")#"
  lines=$(own_log "$@" | grep -aF "$mark") || return
  # Former workers stay for their connections, under another title.
  ticks=$(for status in $(set +f; grep -lx "PPid:.$2" /proc/[0-9]*/status); do
    ! tr -d '\0' <"${status%/*}/cmdline" | grep -qx 'nginx: worker process *' || cut -d ' ' -f 22 "${status%/*}/stat"
  done | sort -n | head -n 1)
  [ -n "$ticks" ] || return
  # /proc/uptime can be that of a container, so a new process tells the time.
  born=$((($(date +%s%N) / 1000000 - ($(cut -d ' ' -f 22 /proc/self/stat) - ticks) * 10) / 1000))
  case $1 in /*) own_log "$1" "$2" $((born + 1)) | grep -aF "$mark"; return ;; esac
  printf '%s\n' "$lines" | awk -v born="$(unset TZ; date -d "@$born" '+%Y/%m/%d %T')" '$1 ~ /^[0-9]/ && $1 " " $2 > born'
}
# Prints a note that differs for each rejected reload.
rejection() {
  read -r program <"/proc/$2/comm" || return 0
  case "|$reload_daemons|" in *"|$program|"*) said=$(complaints "$@") ;; *) return 0 ;; esac
  echo "$1 reload ${said:+$(printf '%s' "$said" | tail -n 1 | cksum)}"
}
