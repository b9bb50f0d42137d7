# title: inspect weave
# The host compares the passwords: the password of the task comes on standard input, and the other
# never leaves the host.

test -x "$1" || { echo 'no program'; exit 0; }
# include host/docker/fail-if-stopped.sh
containers=$(docker inspect --type container --format '{{.Name}} {{.State.Running}}' weave weaveplugin weaveproxy weavedb)
printf '%s\n' "$containers"
# "weave reset" removes these after the containers.
for link in weave vxlan-6784; do test ! -e /sys/class/net/$link || echo "link $link"; done
printf '%s\n' "$containers" | grep -qx '/weave true' || exit 0
IFS= read -r password
variables=$(docker inspect --format '{{range .Config.Env}}{{println .}}{{end}}' weave)
is=$(printf '%s\n' "$variables" | sed -n 's/^WEAVE_PASSWORD=//p')
printf '%s\n' "$variables" | grep -q '^CHECKPOINT_DISABLE=.' || echo 'checks for updates'
if test "$is" = "$password"; then echo 'password right'; else echo 'password wrong'; fi
# The router of an interrupted launch may still be starting.
report=$("$1" report 2>/dev/null) || { sleep 5; report=$("$1" report); }
"$1" ps weave:expose
printf '=== report\n%s\n' "$report"
