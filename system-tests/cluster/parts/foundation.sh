# shellcheck shell=bash
# The parts of the script network about its foundation, etcd and docker:
#
#   fresh      a check of three new hosts leaves every byte as it was; one apply makes etcd one cluster and docker one network,
#              and a second one changes nothing
#   edited     a check names what was changed by hand, before and after; apply repairs only that
#
# system-tests/engine/faults kills this bring-up.
# shellcheck disable=SC2154,SC2034 # the suite and its libraries share the variables

fresh() {
  reset_lab
  each_host manifest before
  has_much_to_do playbooks/{etcd,docker}.yml
  each_host manifest after
  check "not a byte of a host changed" diff <(cat "$dir"/node?.before) <(cat "$dir"/node?.after)
  make_layer foundation is_installed
}

is_installed() {
  cluster_works
  check "no temporary file is left" each_host no_leftovers
  is_in_sync playbooks/{etcd,docker}.yml
}

edited() {
  local drifted=(node0 "set mode and owner of the etcd binaries" node1 "configure and run dockerd" node2 "configure the cluster members")
  start_from foundation
  drifts "a mode was changed" node0 mode 0700 0755 '' on node0 chmod 0700 /usr/bin/etcdctl
  drifts "dockerd was stopped" node1 running no yes '' on node1 systemctl stop docker.service
  drifts "the unit of etcd was edited" node2 unit '# by hand' removed '' on node2 "echo '# by hand' >>/etc/systemd/system/etcd.service"
  drift_is_named playbooks/{etcd,docker}.yml
  check "it names nothing else" report changed_only "${drifted[@]}"
  check "the terminal shows it too" shown
  check "dockerd on node1 is still stopped" same "$(on node1 systemctl is-active docker.service)" inactive

  ends_with 0 apply playbooks/{etcd,docker}.yml
  check "it repairs the mode" report change node0 mode 0700 0755
  check "it starts dockerd" report change node1 running no yes
  check "it puts the unit right" report change node2 unit
  check "it changes nothing else" report changed_only "${drifted[@]}"
  ends_with 0 check playbooks/{etcd,docker}.yml
  cluster_works
}

# ---- how it is seen

cluster_works() {
  check "three members are started, as each host sees it" each_host three_members
  check "docker on each host has etcd as its store" each_host on "docker info | grep -F 'Cluster Store: etcd://'"
  check "the store records that the cluster outlives its bootstrap" each_host on grep -x ETCD_INITIAL_CLUSTER_STATE=existing /etc/etcd/etcd.env
  on node0 docker network create --driver overlay --subnet 192.0.2.0/24 accept >/dev/null
  check "a network made on node0 is on node2" on node2 "docker network ls --filter name=accept --format '{{.Driver}}' | grep -x overlay"
  on node0 docker network rm accept >/dev/null
}

three_members() {
  same "$(via=$1 etcdctl member list | grep -c ', started, ')" 3
}

# Where, what, from what and to what: for a person too.
shown() {
  local word
  for word in node0 mode 0700 0755 node1 running node2 removed; do
    grep -F -e "$word" "$dir/out" || return 1
  done
}

no_leftovers() {
  local found
  found=$(on "$1" 'find /etc /usr/local /var/lib/etcd /var/lib/plumb /root /tmp -xdev -iname "*plumb*" ! -name plumb.conf \
    ! -name plumb-digests.conf ! -name plumb-addresses.conf ! -name plumb-cluster.sh ! -name plumb-cluster-defaults \
    ! -name plumb-login ! -path /var/lib/plumb 2>/dev/null
    find /var/lib/plumb -type f ! -name applied ! -name managed ! -name temporary ! -path "*/daemons/*.service/*" 2>/dev/null')
  echo "$found"
  [[ -z $found ]]
}
