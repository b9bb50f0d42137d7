# shellcheck shell=bash
# The parts of the script cluster about changes by hand. Changes that do not hide each other share their runs.
#
#   drift      a check names host and property of each change, one apply repairs it, and the page is served again
#   drifted    a check foresees the repair, and both report the same with --no-lookahead
#   harmless   the notebook keeps running through the repair of a drop-in and a deleted proxy; on Mesos also of a lost key of the CA and
#              a lost state of the scheduler, in the swarm of a drained node
#   labelled   a stopped dockerd and an edited unit of etcd are drift, each of its own host
# shellcheck disable=SC2154,SC2034 # the suite and its libraries share the variables
# shellcheck disable=SC2016 # the hosts' shell expands what is in single quotes

drift() {
  local leader pool
  pool=$(variable container_cidr)

  leader=$(leading_master)
  drifts "calico-node was killed" node1 container stopped running 'run the Calico node' \
    on node1 docker kill calico-node
  drifts "the pool was deleted" node0 "pool $pool" absent present 'create the IP pool' \
    calicoctl "delete ipPool $pool"
  drifts "the leading master was stopped" "$leader" running no yes 'run the masters' \
    on "$leader" systemctl stop mesos-master
  # Without the reset, the unit would sometimes be reported as failed.
  drifts "the scheduler was killed" node0 running no yes 'run the scheduler' \
    on node0 'systemctl kill -s KILL mesos-scheduler; systemctl stop mesos-scheduler; systemctl reset-failed'
  drifts "a route of the proxy was deleted" node0 'route /' '' '' 'declare the routes' \
    route_is_deleted node0
  drift_is_repaired playbooks/{calico,mesos,proxy,jupyter}.yml

  find_notebook
  drifts "the pool's packets go in a tunnel" node0 "ipip of $pool" always never 'create the IP pool' \
    calicoctl 'apply -f -' '{"apiVersion":"v1","kind":"ipPool","metadata":{"cidr":"'"$pool"'"},"spec":{"nat-outgoing":true,"ipip":{"enabled":true}}}'
  drifts "the notebook's agent was stopped" "$host" running no yes 'run the agents' \
    on "$host" systemctl stop mesos-agent
  drifts "ZooKeeper was stopped" node2 running no yes 'run the ensemble' \
    on node2 systemctl stop zookeeper
  drift_is_repaired playbooks/{calico,mesos,jupyter}.yml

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

  # Alone, because most other changes leave the page unknown.
  drifts "the notebook's container was killed" node0 page '' '' 'request the notebook through the proxy' \
    notebook_is_killed
  drift_is_repaired playbooks/jupyter.yml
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

disturb() {
  on node0 'systemctl disable -q mesos-master && echo "# edited" >>/etc/systemd/system/zookeeper.service && chmod 644 /etc/etcd/tls/ca.key'
  on node1 'systemctl stop http-proxy && iptables -t mangle -F plumb-cluster'
  on node2 'systemctl stop zookeeper && rm /etc/plumb-cluster/ssh-client/plumb.conf'
}

drifted() {
  disturb
  checks_agree
  ends_with 0 apply playbooks/cluster.yml --no-lookahead
  mv "$dir/report" "$dir/plain"
  disturb
  ends_with 0 apply playbooks/cluster.yml
  check "the check has foreseen the apply" "$here/lib/compare-runs" foreseen "$dir/check" "$dir/report"
  check "both applies report the same" "$here/lib/compare-runs" same "$dir/plain" "$dir/report"
}

harmless() {
  find_notebook
  local drop_in=/etc/systemd/system/http-proxy.service.d/override.conf before=$container
  on node0 "mkdir -p ${drop_in%/*} && printf '[Service]\nRestart=no\n' >$drop_in"
  on node1 rm /usr/local/bin/configurable-http-proxy
  if [[ $stack == mesos ]]; then
    on "$host" rm /etc/etcd/tls/ca.key
    on node0 'systemctl stop mesos-scheduler && rm /var/lib/mesos-scheduler/state.json'
  else
    on node0 docker node update --availability drain node0 >/dev/null
  fi
  ends_with 2 check playbooks/cluster.yml
  names "$drop_in sets Restart"
  names "node1 +link the proxy's program"
  names 'availability: drain -> active|CA: without its key'
  ends_with 0 apply playbooks/cluster.yml -e "{cluster_accepted_drop_ins: [$drop_in]}"
  check "the drop-in has stayed" on node0 "rm $drop_in && systemctl daemon-reload"
  find_notebook
  check "the notebook has kept running" same "$container" "$before"
  check "the work is there" has_work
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

# A running scheduler would replace it before the check asks for the page.
notebook_is_killed() {
  on node0 systemctl stop mesos-scheduler &&
    find_notebook && on "$host" 'docker kill $(docker ps -q --filter volume=/run/secrets/jupyter-token)'
}

# Docker does not remove a network while it counts an endpoint, on any host.
network_is_removed() {
  on node0 systemctl stop mesos-scheduler && patience=60 eventually network_is_emptied && on node0 systemctl start mesos-scheduler
}

network_is_emptied() {
  each_host on 'docker ps -q --filter name=^mesos- | xargs -r docker rm -f' && on node0 docker network rm calico
}

attribute_is_changed() {
  on "$1" 'sed -i /^MESOS_ATTRIBUTES=/d /etc/mesos/agent.env; echo MESOS_ATTRIBUTES=rack:9 >>/etc/mesos/agent.env
    systemctl restart mesos-agent'
}

route_is_deleted() {
  on "$1" 'curl -sf -X DELETE -H "Authorization: token $(sed s/.*=// /etc/http-proxy/token.env)" http://127.0.0.1:8001/api/routes/'
}
