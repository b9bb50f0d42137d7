# title: docker API: POST
# Arguments: the path. The input is JSON, which can have secrets. docker's own relay needs no curl, and reaches each kind of daemon.
# include remote/cleanup.sh
temporary && cat >"$_tmp/body" && mkfifo "$_tmp/request" || exit
# The request stays open, because dockerd takes its end for a client that has gone.
exec 3<>"$_tmp/request"
{
  printf 'POST %s HTTP/1.0\r\nHost: docker\r\nContent-Type: application/json\r\nContent-Length: %d\r\n\r\n' "$1" "$(wc -c <"$_tmp/body")"
  exec cat "$_tmp/body"
} >&3 2>/dev/null &
answer=$(docker system dial-stdio <&3)
kill $! 2>/dev/null
case $answer in HTTP/1.[01]\ 2*) exit 0 ;; esac
printf '%s\n' "$answer" | tail -n 1 >&2
exit 1
