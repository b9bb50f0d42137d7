# title: start in the background, for at most
# Arguments: the limit in seconds, then the command.

task_path=$PATH PATH=$PATH:SYSTEM_PATH
FIND_DIRECTORY
t=$1 u=$(umask)
shift
umask 077
mkdir -p -- "$d" && j=$(mktemp -d "$d/XXXXXXXXXX") && cat >"$j/in" || exit
find "$d" -mindepth 1 -maxdepth 1 -mtime +7 -exec rm -rf -- {} +
setsid sh -c '
  j=$1 t=$2 task_path=$4 grace=5 start=$(date +%s) limit=$(command -v timeout)
  umask "$3"
  shift 4
  # An old BusyBox lacks -k.
  if timeout -k 1 9 true; then set -- -k $grace "$t" "$@"; else set -- "$t" "$@"; fi
  PATH=$task_path "${limit:-timeout}" "$@" <"$j/in" >"$j/out" 2>"$j/err" &
  p=$!
  wait $p
  s=$?
  # ksh adds 256 to the number of a signal.
  case $s in 124 | 137 | 143 | 265 | 271)
    if [ $(($(date +%s) - start)) -ge "$t" ]; then
      s=124
      # timeout ends with the command, whose children may have ignored the signal.
      if kill -0 -$p; then sleep $grace; kill -9 -$p; fi
    fi ;;
  esac
  echo $s >"$j/new" && mv -- "$j/new" "$j/status"
' sh "$j" "$t" "$u" "$task_path" "$@" </dev/null >/dev/null 2>&1 &
printf %s "${j##*/}"
