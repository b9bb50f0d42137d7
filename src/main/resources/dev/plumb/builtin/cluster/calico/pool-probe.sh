# title: ask Calico for its pools
# A marker line ends each part, so that a failure is attributed to the right one.

test -x "$1" || { echo "There is no program $1 on the host."; exit 0; }
pools=$("$1" get ipPool -o json "--config=$2")
status=$?
printf '%s\n' "$pools"
test "$status" = 0 || exit 0
echo '=== ipip'
"$1" config get ipip "--config=$2" || exit 0
if test "$5" = cross-subnet; then
  echo '=== nodes'
  "$1" get node -o json "--config=$2" || exit 0
fi
echo '=== addresses'
# The users matter only if a pool may be removed: any, or those of a family ($4) but for one ($3).
others=$(printf '%s\n' "$pools" | sed -n 's/.*"cidr": "\(.*\)".*/\1/p' | grep "$4" | grep -vxF "$3")
if test "$3" = none || { test -n "$3" && test -z "$others"; }; then
  echo '[]'
  printf '=== networks\n[]\n'
else
  "$1" get workloadEndpoint -o json "--config=$2" || exit 0
  echo '=== networks'
  # Socket activation would start a stopped dockerd.
  if ! systemctl is-active --quiet docker.service; then
    echo 'dockerd is not running.'
  elif networks=$(docker network ls --filter driver=calico --quiet --no-trunc 2>&1); then
    # shellcheck disable=SC2086 # split on purpose
    if test -n "$networks"; then docker network inspect $networks 2>&1; else echo '[]'; fi
  else
    printf '%s\n' "$networks"
  fi
fi
echo '=== end'
