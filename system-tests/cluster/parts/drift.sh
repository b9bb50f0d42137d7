# shellcheck shell=bash
# The parts of the script cluster about changes by hand. Changes that do not hide each other share their runs.
#
#   drift      a check names host and property of each change, one apply repairs it, and the page is served again
#   harmless   a check foresees the repair of nine faults, with and without --no-lookahead, and the notebook keeps running
#   labelled   a stopped dockerd and an edited unit of etcd are drift, each of its own host
#   attributes an agent gets a new id only on request
# shellcheck disable=SC2154,SC2034 # the suite and its libraries share the variables
# shellcheck disable=SC2016 # the hosts' shell expands what is in single quotes

drift() {
  local leader pool
  pool=$(variable container_cidr)

  leader=$(leading_master)
  find_notebook
  drifts "the leading master was stopped" "$leader" running no yes 'run the masters' \
    on "$leader" systemctl stop mesos-master
  # Without the reset, the unit would sometimes be reported as failed.
  drifts "the scheduler was killed" node0 running no yes 'run the scheduler' \
    on node0 'systemctl kill -s KILL mesos-scheduler; systemctl stop mesos-scheduler; systemctl reset-failed'
  drifts "a route of the proxy was deleted" node0 'route /' '' '' 'declare the routes' \
    route_is_deleted node0
  drifts "the pool's packets go in a tunnel" node0 "ipip of $pool" always never 'create the IP pool' \
    calicoctl 'apply -f -' '{"apiVersion":"v1","kind":"ipPool","metadata":{"cidr":"'"$pool"'"},"spec":{"nat-outgoing":true,"ipip":{"enabled":true}}}'
  drifts "the notebook's agent was stopped" "$host" running no yes 'run the agents' \
    on "$host" systemctl stop mesos-agent
  drifts "ZooKeeper was stopped" node2 running no yes 'run the ensemble' \
    on node2 systemctl stop zookeeper
  drift_is_repaired playbooks/{calico,mesos,proxy,jupyter}.yml

  leader=$(leading_master)
  drifts "docker's network was removed" node0 network absent present 'create the docker network' \
    network_is_removed
  drifts "calicoctl is another file" node2 content '' '' 'install calicoctl' \
    on node2 'echo "#!/bin/sh" >/usr/local/bin/calicoctl'
  drifts "an agent's attributes were changed" node0 /etc/mesos/agent.env differs 'as declared' 'run the agents' \
    attribute_is_changed node0
  drifts "a flag of a master was changed" "$leader" cluster other plumb 'run the masters' \
    on "$leader" 'sed -i s/^MESOS_CLUSTER=.*/MESOS_CLUSTER=other/ /etc/mesos/master.env; systemctl restart mesos-master; sleep 10'
  drift_is_repaired playbooks/{calico,mesos,jupyter}.yml
}

# Applies the whole, because an earlier play could refuse what a later one repairs.
repaired() { # AFFECTED-PLAYBOOK...
  ends_with 0 apply playbooks/cluster.yml
  check "each proxy serves the page" each_host serves_page
  ends_with 0 check "$@"
}

drift_is_repaired() { # PLAYBOOK...
  drift_is_named "$@" playbooks/verify.yml
  repaired "$@"
}

# Leaves the report in $dir/check.
checks_agree() {
  ends_with 2 check playbooks/cluster.yml
  mv "$dir/report" "$dir/check"
  ends_with 2 check playbooks/cluster.yml --no-lookahead
  check "both checks report the same" "$here/lib/compare-runs" same "$dir/report" "$dir/check"
}

harmless() {
  find_notebook
  local before=$container
  on node0 'systemctl disable -q mesos-master && echo "# edited" >>/etc/systemd/system/zookeeper.service && chmod 644 /etc/etcd/tls/ca.key'
  on node0 'systemctl stop mesos-scheduler && rm /var/lib/mesos-scheduler/state.json'
  on node1 'systemctl stop http-proxy && rm /usr/local/bin/configurable-http-proxy && iptables -t mangle -F plumb-cluster'
  on node2 'rm /etc/plumb-cluster/ssh-client/plumb.conf /etc/etcd/tls/ca.key'
  checks_agree
  names "node1 +link the proxy's program"
  names 'CA: without its key'
  ends_with 0 apply playbooks/cluster.yml
  check "the check has foreseen the apply" "$here/lib/compare-runs" foreseen "$dir/check" "$dir/report"
  find_notebook
  check "the notebook has kept running" same "$container" "$before"
  check "the work is there" has_work
}

attributes() {
  local rack=(playbooks/mesos.yml -e '{mesos_agent_attributes: {rack: "2"}}') id='readlink /var/lib/mesos/agent/meta/slaves/latest' before
  before=$(on node2 "$id")
  ends_with 6 check "${rack[@]}"
  names 'attributes is not set, but rack:2 is declared'
  ends_with 0 apply "${rack[@]}" -e mesos_allow_agent_id_change=true
  check "the agent has a new id" fails same "$(on node2 "$id")" "$before"
  check "and the attribute" on node2 "curl -sK /run/mesos-agent/login http://$(address_of node2):5051/state | grep -F '\"rack\":2'"
  check "each proxy serves the page" eventually each_host serves_page
  leaves_hosts_spent
}

labelled() {
  on node1 systemctl stop docker.socket docker
  on node2 'echo "# edited" >>/etc/systemd/system/etcd.service'
  ends_with 2 check playbooks/{etcd,docker,calico,images}.yml
  names 'running: no -> yes [(]drift'
  check "each difference is drift" same "$(grep -e ' -> ' "$dir/out" | grep -v '(drift)')" ''
  check "only node1 lacks dockerd" same "$(grep 'dockerd is not running' "$dir/out" | grep -o 'node[0-9]' | sort -u)" node1
  ends_with 0 apply playbooks/{etcd,docker,calico,jupyter}.yml
}

leading_master() {
  on node0 "curl -s -o /dev/null -w '%{redirect_url}' http://$(address_of node0):5050/redirect" | grep -oE 'node[0-9]'
}

# Docker does not remove a network while it counts an endpoint, on any host.
network_is_removed() {
  on node0 systemctl stop mesos-scheduler && patience=60 eventually network_is_emptied && on node0 systemctl start mesos-scheduler
}

# dockerd can leave the endpoint of a removed container in etcd.
network_is_emptied() {
  each_host on 'docker ps -q --filter name=^mesos- | xargs -r docker rm -f' &&
    on node0 'docker network inspect -f "{{range .Containers}}{{println .Name}}{{end}}" calico | xargs -rn1 docker network disconnect -f calico
      docker network rm calico'
}

attribute_is_changed() {
  on "$1" 'sed -i /^MESOS_ATTRIBUTES=/d /etc/mesos/agent.env; echo MESOS_ATTRIBUTES=rack:9 >>/etc/mesos/agent.env
    systemctl restart mesos-agent'
}

route_is_deleted() {
  on "$1" 'curl -sf -X DELETE -H "Authorization: token $(sed s/.*=// /etc/http-proxy/token.env)" http://127.0.0.1:8001/api/routes/'
}
