# shellcheck shell=bash
# The part drift of the suite cluster: a check names host and property of each change by hand, one apply repairs it, and the page is
# served again. Changes that do not hide each other share these runs; --drift selects single ones.
# shellcheck disable=SC2154,SC2034 # the suite and its libraries share the variables
# shellcheck disable=SC2016 # the hosts' shell expands what is in single quotes

drift() {
  local planted=() leader runs_on
  find_addresses

  leader=$(leading_master)
  drifts "calico-node was killed" node1 container stopped running 'run the Calico node' \
    on node1 docker kill calico-node
  drifts "the pool was deleted" node0 "pool $pool" absent present 'create the IP pool' \
    calicoctl "delete ipPool $pool"
  drifts "the leading master was stopped" "$leader" running no yes 'run the masters' \
    on "$leader" systemctl stop mesos-master
  drifts "the scheduler was killed" node0 running no yes 'run the scheduler' \
    on node0 'systemctl kill -s KILL mesos-scheduler; systemctl stop mesos-scheduler'
  drifts "a route of the proxy was deleted" node0 'route /' '' '' 'declare the routes' \
    route_is_deleted node0
  drift_is_repaired

  runs_on=$(notebook_host)
  drifts "the pool's packets go in a tunnel" node0 "ipip of $pool" always never 'create the IP pool' \
    calicoctl 'apply -f -' '{"apiVersion":"v1","kind":"ipPool","metadata":{"cidr":"'"$pool"'"},"spec":{"nat-outgoing":true,"ipip":{"enabled":true}}}'
  drifts "the notebook's agent was stopped" "$runs_on" running no yes 'run the agents' \
    on "$runs_on" systemctl stop mesos-agent
  drifts "ZooKeeper was stopped" node2 running no yes 'run the ensemble' \
    on node2 systemctl stop zookeeper
  drift_is_repaired

  leader=$(leading_master)
  drifts "docker's network was removed" node0 network absent present 'create the docker network' \
    network_is_removed
  drifts "calicoctl is another file" node2 content '' '' 'install calicoctl' \
    on node2 'echo "#!/bin/sh" >/usr/local/bin/calicoctl'
  drifts "an agent's attributes were changed" node0 /etc/mesos/agent.env differs 'as declared' 'run the agents' \
    attribute_is_changed node0
  drifts "a flag of a master was changed" "$leader" cluster other plumb 'run the masters' \
    on "$leader" 'sed -i s/^MESOS_CLUSTER=.*/MESOS_CLUSTER=other/ /etc/mesos/master.env; systemctl restart mesos-master; sleep 10'
  drift_is_repaired

  # Alone, because most other changes leave the page unknown.
  drifts "the notebook's container was killed" node0 page '' '' 'request the notebook through the proxy' \
    notebook_is_killed
  drift_is_repaired
}

# The name, the change to be found (host, property, before, after, task; empty ones match all), and the command that makes the drift.
drifts() {
  [[ $1 =~ $only_drift ]] || return 0
  planted+=("${@:1:6}")
  check "$1" "${@:7}"
}

drift_is_repaired() {
  set -- "${planted[@]}"
  planted=()
  (($#)) || return 0
  run check --report "json=$dir/report" >"$dir/out"
  check "a check ends with status 2" same "$status" 2
  while (($#)); do
    check "$1: it names $2 and $3" report change "${@:2:5}"
    shift 6
  done
  repaired "this drift"
  check "the page is served" is_served
}

leading_master() {
  on node0 "curl -s -o /dev/null -w '%{redirect_url}' http://$(address_of node0):5050/redirect" | grep -oE 'node[0-9]'
}

# A running scheduler would replace it before the check asks for the page.
notebook_is_killed() {
  on node0 systemctl stop mesos-scheduler &&
    on "$(notebook_host)" 'docker kill $(docker ps -q --filter volume=/run/secrets/jupyter-token)'
}

# Docker does not remove a network while a container uses it.
network_is_removed() {
  on node0 systemctl stop mesos-scheduler &&
    each_host on 'docker ps -q --filter name=^mesos- | xargs -r docker rm -f' &&
    on node0 'docker network rm calico && systemctl start mesos-scheduler'
}

attribute_is_changed() {
  on "$1" 'sed -i /^MESOS_ATTRIBUTES=/d /etc/mesos/agent.env; echo MESOS_ATTRIBUTES=rack:9 >>/etc/mesos/agent.env
    systemctl restart mesos-agent'
}

route_is_deleted() {
  on "$1" 'curl -sf -X DELETE -H "Authorization: token $(sed s/.*=// /etc/http-proxy/token.env)" http://127.0.0.1:8001/api/routes/'
}
