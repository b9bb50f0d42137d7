# shellcheck shell=bash
# The parts of the suite network about its foundation, etcd and docker:
#
#   pristine   a check of three new hosts ends with status 2, fails nowhere and leaves every byte as it was
#   bring_up   one apply makes etcd one cluster and docker one network over three new hosts
#   again      the same command changes nothing, in two round trips or fewer for each play and host
#   edited     a check names what was changed by hand, before and after; apply repairs only that
#   killed     a bring-up that is killed at any moment is listed as interrupted and continued, and no half-written file is left
#
# KILLS=n sets how often `killed` kills (5).
# shellcheck disable=SC2154,SC2034 # the suite and its libraries share the variables

# What plumb writes on the hosts, whole or not at all.
readonly written=(/etc/systemd/system/etcd.service /etc/etcd/etcd.env
  /etc/systemd/system/etcd.service.d/plumb.conf /etc/docker/daemon.json /etc/systemd/system/docker.service.d/plumb.conf)
# How long an undisturbed bring-up has taken.
bring_up_tenths=0

# ---- what is shown

pristine() {
  reset_lab
  each_host manifest before
  run check --report "json=$dir/report" >"$dir/out"
  check "a check of three new hosts ends with status 2" same "$status" 2
  check "it has all tasks of all hosts, and none that failed" report no_failure
  check "it reports the pending changes" report much_to_do
  each_host manifest after
  local host
  for host in "${hosts[@]}"; do
    check "not a byte of $host changed" diff "$dir/$host.before" "$dir/$host.after"
  done
}

bring_up() {
  local began
  reset_lab
  began=$(millis)
  run apply >"$dir/out"
  bring_up_tenths=$((($(millis) - began) / 100))
  check "apply ends with status 0" same "$status" 0
  cluster_works
  leaves_stack_up
}

again() {
  run apply --report "json=$dir/report" >"$dir/out"
  check "a second apply ends with status 0" same "$status" 0
  check "it changes nothing" report nothing_to_do
  check "at most two round trips for each play and host" report few_round_trips
  run check --report "json=$dir/report" >"$dir/out"
  check "a check ends with status 0" same "$status" 0
  check "and finds nothing to do" report nothing_to_do
}

edited() {
  local unit drifted=(node0 "set mode and owner of the etcd binaries" node1 "configure and run dockerd" node2 "configure the cluster members")
  unit=$(on node2 systemctl show --property=FragmentPath --value etcd)
  on node0 chmod 0700 /usr/bin/etcdctl
  on node1 systemctl stop docker.service 2>/dev/null
  on node2 "echo '# by hand' >>$unit"

  run check --report "json=$dir/report" >"$dir/out"
  check "a check ends with status 2" same "$status" 2
  check "it names the mode on node0" report change node0 mode 0700 0755
  check "it names the stopped dockerd on node1" report change node1 running no yes
  check "it names the unit of etcd on node2" report change node2 unit '# by hand' removed
  check "it names nothing else" report changed_only "${drifted[@]}"
  check "the terminal shows it too" shown
  check "dockerd on node1 is still stopped" same "$(on node1 systemctl is-active docker.service)" inactive

  run apply --report "json=$dir/report" >"$dir/out"
  check "apply ends with status 0" same "$status" 0
  check "it repairs the mode" report change node0 mode 0700 0755
  check "it starts dockerd" report change node1 running no yes
  check "it puts the unit right" report change node2 unit
  check "it changes nothing else" report changed_only "${drifted[@]}"
  run check --report "json=$dir/report" >"$dir/out"
  check "a check ends with status 0" same "$status" 0
  cluster_works
}

# Moments are spread evenly, and random within their share: each part of a bring-up gets its turn.
killed() {
  local kills=${KILLS:-5} number tenths pid whole id
  ((bring_up_tenths)) || bring_up
  whole=$bring_up_tenths
  for ((number = 0; number < kills; number++)); do
    reset_lab
    tenths=$((whole * number / kills + RANDOM % (whole / kills + 1)))
    "$plumb" apply "${playbooks[@]}" -i "$inventory" >"$dir/out" 2>&1 &
    pid=$!
    sleep "$((tenths / 10)).$((tenths % 10))"
    kill -KILL "$pid"
    wait "$pid" 2>/dev/null
    each_host keep_written half
    # A command of the killed run may still hold the lock.
    id=$("$plumb" runs | sed -n '1s/^\([0-9-]*\) *interrupted .*/\1/p')
    if [[ $id ]]; then
      "$plumb" apply --resume "$id" --lock-timeout 300 >"$dir/out" 2>&1
      status=$?
    else
      run apply --lock-timeout 300 >"$dir/out" # it was killed before it began
    fi
    check "killed after $((tenths / 10)).$((tenths % 10)) s: run ${id:-without a record}, continued, ends with status 0" same "$status" 0
    run check >"$dir/out"
    check "and a check after it" same "$status" 0
    each_host keep_written whole
    check "no file was half written" each_host nothing_half
    check "no temporary file is left" each_host no_leftovers
    check "etcd is one cluster" each_host three_members
  done
  leaves_stack_up
}

# ---- how it is seen

cluster_works() {
  check "three members are started, as each host sees it" each_host three_members
  check "docker on each host has etcd as its store" each_host has_store
  check "the store records that the cluster outlives its bootstrap" each_host founded
  on node0 docker network create --driver overlay --subnet 192.0.2.0/24 accept >/dev/null
  check "a network made on node0 is on node2" network_on node2
  on node0 docker network rm accept >/dev/null
}

three_members() {
  local tls='--endpoints=https://127.0.0.1:2379 --cacert=/etc/etcd/tls/ca.crt --cert=/etc/etcd/tls/client.crt --key=/etc/etcd/tls/client.key'
  on "$1" grep -q '^ETCD_TRUSTED_CA_FILE=' /etc/etcd/etcd.env || tls=''
  [[ $(on "$1" "ETCDCTL_API=3 etcdctl $tls member list" | grep -c ', started, ') == 3 ]]
}

has_store() {
  on "$1" docker info 2>/dev/null | grep -F 'Cluster Store: etcd://'
}

founded() {
  on "$1" grep -x ETCD_INITIAL_CLUSTER_STATE=existing /etc/etcd/etcd.env
}

network_on() {
  on "$1" docker network ls --filter name=accept --format '{{.Driver}}' | grep -x overlay
}

# Where, what, from what and to what: for a person too.
shown() {
  local word
  for word in node0 mode 0700 0755 node1 running node2 removed; do
    grep -F -e "$word" "$dir/out" || return 1
  done
}

keep_written() {
  on "$1" "sha256sum ${written[*]} 2>/dev/null; sed s/STATE=existing/STATE=new/ /etc/etcd/etcd.env 2>/dev/null | sha256sum |
    sed s:-:/etc/etcd/etcd.env:" >"$dir/$1.$2"
}

# Each file that existed when plumb was killed is one that a complete run writes.
nothing_half() {
  ! grep -vxFf "$dir/$1.whole" <(grep -v "$(sha256sum </dev/null | cut -d' ' -f1)  /etc/etcd/etcd.env" "$dir/$1.half")
}

no_leftovers() {
  local found
  found=$(on "$1" 'find /etc /usr/local /var/lib/etcd /var/lib/plumb /root /tmp -xdev -iname "*plumb*" ! -name plumb.conf \
    ! -name plumb-digests.conf ! -name plumb-addresses.conf ! -path /var/lib/plumb 2>/dev/null
    find /var/lib/plumb -type f ! -name applied ! -name managed ! -name temporary ! -path "*/daemons/*.service/*" 2>/dev/null')
  echo "$found"
  [[ -z $found ]]
}
