# title: start in the background, for at most
# Arguments: the limit in seconds, then the command.

task_path=$PATH PATH=$PATH:SYSTEM_PATH
FIND_DIRECTORY
seconds=$1 task_umask=$(umask)
shift
umask 077
# shellcheck disable=SC2154 # FIND_DIRECTORY sets it
mkdir -p -- "$d" && job=$(mktemp -d "$d/XXXXXXXXXX") && cat >"$job/in" || exit
find "$d" -mindepth 1 -maxdepth 1 -mtime +7 -exec rm -rf -- {} +
setsid sh -c '
  job=$1 seconds=$2 task_path=$4 grace=5 start=$(date +%s) limit=$(command -v timeout)
  umask "$3"
  shift 4
  # An old BusyBox lacks -k.
  if timeout -k 1 9 true; then set -- -k $grace "$seconds" "$@"; else set -- "$seconds" "$@"; fi
  PATH=$task_path "${limit:-timeout}" "$@" <"$job/in" >"$job/out" 2>"$job/err" &
  pid=$!
  wait $pid
  status=$?
  # ksh adds 256 to the number of a signal.
  case $status in 124 | 137 | 143 | 265 | 271)
    if [ $(($(date +%s) - start)) -ge "$seconds" ]; then
      status=124
      # timeout ends with the command, whose children may have ignored the signal.
      if kill -0 -$pid; then sleep $grace; kill -9 -$pid; fi
    fi ;;
  esac
  echo $status >"$job/new" && mv -- "$job/new" "$job/status"
' sh "$job" "$seconds" "$task_umask" "$task_path" "$@" </dev/null >/dev/null 2>&1 &
printf %s "${job##*/}"
