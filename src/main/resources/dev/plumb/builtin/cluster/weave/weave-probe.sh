# title: inspect weave
# The host compares the passwords: the password of the task comes on standard input, and the other
# never leaves the host.
# Arguments: the program, the seconds that it gets for a report, and the desired state.

test -x "$1" || { echo 'no program'; exit 0; }
# include host/docker/fail-if-stopped.sh
containers=$(docker inspect --type container --format '{{.Name}} {{and .State.Running (not .State.Restarting)}}' weave weaveplugin weaveproxy weavedb)
printf '%s\n' "$containers"
# "weave reset" removes these after the containers.
for link in weave vxlan-6784; do test ! -e /sys/class/net/$link || echo "link $link"; done
printf '%s\n' "$containers" | grep -qx '/weave true' || exit 0
IFS= read -r password
variables=$(docker inspect --format '{{range .Config.Env}}{{println .}}{{end}}' weave)
is=$(printf '%s\n' "$variables" | sed -n 's/^WEAVE_PASSWORD=//p')
printf '%s\n' "$variables" | grep -q '^CHECKPOINT_DISABLE=.' || echo 'checks for updates'
if test "$is" = "$password"; then echo 'password right'; else echo 'password wrong'; fi
version=$(sed -n 's/^SCRIPT_VERSION *= *"\([0-9].*\)"$/\1/p' "$1")
test -n "${WEAVE_VERSION-}" || test -z "$version" || echo "version $version"
if test -e /sys/class/net/weave; then
  if test "$3" = absent; then "$1" ps; else "$1" ps weave:expose; fi || exit
fi
report=$(timeout "$2" "$1" report 2>/dev/null)
status=$?
# The router of an interrupted launch may still be starting.
case $status in 0 | 124) ;; *) sleep 5; report=$(timeout "$2" "$1" report); status=$? ;; esac
# weave passes on the status of curl, which is 7 for a refused connection.
case $status in 7 | 124) echo 'no answer' ;; esac
printf '=== report\n%s\n' "$report"
