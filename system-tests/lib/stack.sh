# shellcheck shell=bash
# Starts the parts of the cluster's scripts from kept layers, and runs plumb for them.
#
# A script names its `layer`, and lists in `on_own_hosts` the parts that do not start from it. A layer NAME has two functions:
# make_NAME installs it, and NAME_is_ready succeeds when it works after a boot. The files of $dir belong to the layer.
#
# STACK=swarm selects that stack, LOG=FILE collects plumb's output, and PLUMB_PROGRAMS=FILE has variables that select the real programs.
# shellcheck disable=SC2154,SC2034 # accept.sh and the script share the variables

source "$here/lib/accept.sh"
readonly stack=${STACK:-mesos}
readonly variant=$stack${PLUMB_PROGRAMS:+-real}
# Further options for each run.
extra_vars=(${PLUMB_PROGRAMS:+-e "@$PLUMB_PROGRAMS"})
running_layer='' failures_before_part=0

before_part() {
  # An apply would not remove all that a failed part can leave, such as a suspended process or a route.
  ! part_has_failed || leaves_hosts_spent
  failures_before_part=$failures
  cd "$here/.." || exit 1
  ln -sfn "$PWD/system-tests/cluster/group_vars" "$lab_dir/group_vars"
  if [[ " ${on_own_hosts[*]} " == *" $1 "* ]]; then
    leaves_hosts_spent
    find "${dir:?}" -mindepth 1 -delete
  else
    start_from "$layer"
  fi
}

part_has_failed() {
  ((failures > failures_before_part))
}

# The next part boots its layer.
leaves_hosts_spent() {
  running_layer=''
}

start_from() { # LAYER
  [[ $running_layer == "$1" ]] || use_layer boot "$1" || make_layer "$1"
}

# The command examines the installation before its first reboot. If only that fails, other parts can still use the layer.
make_layer() { # LAYER [COMMAND...]
  local failed=$failures
  "make_$1"
  ((failures == failed)) || { echo "# the layer $1 could not be made, so no further part has run" && exit 1; }
  "${@:2}"
  use_layer keep "$1" || exit 1
}

# Fails if there is no such layer.
use_layer() { # boot|keep LAYER
  local began=$SECONDS failed=$failures output
  output=$("$here/../lab/layer" "$1" "$2-$variant" "$dir" 2>&1)
  case $? in
    0) running_layer=$2 ;;
    3) return 1 ;;
    *) echo "$output" && exit 1 ;;
  esac
  patience=900 check "the layer $2 works after a boot" eventually "$2_is_ready"
  ((failures == failed)) || exit 1
  echo "# the boot took $((SECONDS - began)) s"
}

# The layer below Calico and Weave.
make_foundation() {
  reset_lab
  ends_with 0 apply playbooks/{etcd,docker}.yml
}

foundation_is_ready() {
  etcdctl endpoint health --cluster && each_host on docker network ls
}

# ---- runs, which write $dir/out

plumb_ends() { # PATTERN-OF-THE-STATUS ARGUMENT...
  local began=$SECONDS
  "${installed:-$plumb}" "${@:2}" "${run_options[@]}" >"$dir/out" 2>&1
  status=$?
  [[ -z ${LOG-} ]] || cat <(echo "\$ plumb ${*:2}") "$dir/out" >>"$LOG"
  check "plumb ${*:2} ends with status $1 ($((SECONDS - began)) s)" grep -xE "$1" <<<"$status"
}

# The same with the lab's inventory, and with a report in $dir/report.
ends_with() {
  local run_options=(-i "$inventory" -e "stack=$stack" "${extra_vars[@]}")
  rm -f "$dir/report"
  [[ $2 == status ]] || run_options+=(--report "json=$dir/report")
  plumb_ends "$@"
}

names() {
  check "it names: $1" grep -E -- "$1" "$dir/out"
}

lacks() {
  ! grep -E -- "$1" "$dir/out"
}

is_in_sync() { # PLAYBOOK...
  ends_with 0 apply "$@"
  check "a second apply changes nothing" report nothing_to_do
  check "at most two round trips for each play and host" report few_round_trips
  ends_with 0 check "$@"
  check "a check finds nothing to do" report nothing_to_do
  check "at most two round trips for each play and host" report few_round_trips
}

has_much_to_do() { # PLAYBOOK...
  ends_with 2 check "$@"
  check "it has all tasks of all hosts, and none that failed" report no_failure
  check "each host has changes" report much_to_do
}

# ---- changes by hand, which share their runs

drifted_by_hand=()

# The name, the change to be found (host, property, before, after, task; empty ones match all), and the command that makes the drift.
drifts() {
  drifted_by_hand+=("${@:1:6}")
  check "$1" "${@:7}"
}

drift_is_named() { # PLAYBOOK...
  ends_with 2 check "$@"
  set -- "${drifted_by_hand[@]}"
  drifted_by_hand=()
  while (($#)); do
    check "$1: it names $2 and $3" report change "${@:2:5}"
    shift 6
  done
}

# ---- the hosts

eventually() {
  local deadline=$((SECONDS + ${patience:-300}))
  until "$@"; do
    ((SECONDS < deadline)) || return 1
    sleep 3
  done
}

is_off() {
  grep "$1 .* stopped" <("$lab" status)
}

# The session gets no answer from a host without power.
crash() {
  on "$1" systemd-run --quiet --on-active=1 --timer-property=AccuracySec=1ms systemctl poweroff --force --force
  check "$1 is powered off" eventually is_off "$1"
}

boot_of() {
  on "$1" cat /proc/sys/kernel/random/boot_id
}

etcdctl() {
  on "${via:-node0}" "cd /etc/etcd/tls && etcdctl --endpoints=https://127.0.0.1:2379 --cacert=ca.crt --cert=client.crt --key=client.key $*"
}

calicoctl() { # ARGUMENTS [INPUT]
  printf '%s' "${2-}" | "$lab" ssh node0 "$(<"$here/lib/calico-environment"); calicoctl $1"
}
