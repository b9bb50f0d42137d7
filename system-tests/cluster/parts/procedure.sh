# shellcheck shell=bash
# The parts of the script project about the steps of the owner's procedure. The VLAN is in hosts/links, and Weave in the script weave.
#
#   broken   each step is broken by hand: one check names all, and one apply repairs them
#   states   status and check see lost backups, a paused service, a mesh that is off and a second provider, unless they are declared
#   dormant  a check names faults that show only later, and an apply repairs those that nobody can have chosen
#   restart  a plan announces the end of the kernels, and its restarts of dockerd are no crashes
#   opened   the last rule can be taken back, and a user's own rule stays
# shellcheck disable=SC2154 # the suite and its libraries share the variables

has_effects() {
  check "1: etcd has three members" each_host logged_in 'etcdctl member list | grep -c ", started," | grep -x 3'
  check "1: and the API v2" logged_in node0 'ETCDCTL_API=2 etcdctl ls /calico'
  check "1: a command with its own flags works too" logged_in node0 \
    'cd /etc/etcd/tls && etcdctl --endpoints=https://127.0.0.1:2379 --cacert=ca.crt --cert=client.crt --key=client.key endpoint health'
  check "2: dockerd has its cluster store" each_host on 'docker info | grep "Cluster Store: etcd://"'
  check "3: the nodes see each other" eventually each_host logged_in 'calicoctl node status | grep -c Established | grep -x 2'
  check "3: with their AS number" logged_in node0 'calicoctl get node -o wide | grep -c 64513 | grep -x 3'
  check "3: the pool and the network exist" each_host logged_in 'calicoctl get ippool | grep 192.0.2.0/24 && docker network inspect calico'
  check "4: each host has the images" each_host on docker image inspect ssh jupyter
  find_notebook
  check "5: the notebook logs in to the container of each agent" eventually cell 'ssh -n ssh-node0 true; ssh -n ssh-node1 true; ssh -n ssh-node2 true'
  check "6: each proxy serves the page" each_host serves_page
  check "7: an address is refused" same "$(answers node1 refused)" ''
  check "7: another gets no answer to a ping" same "$(answers node1 mute)" '80 81'
  set_mac "$mac"
  check "7: a MAC address is dropped" same "$(answers node1 other)" ''
  set_mac 02:00:00:00:00:04
  check "7: and no other" same "$(answers node1 other)" 'ping 80 81'
  check "7: only HTTP is open" same "$(answers node2 other)" 80
  check "8: the bridge connects the namespaces" each_host on ip netns exec mute ping -c 1 -w 20 10.20.0.2
}

logged_in() { # HOST SCRIPT
  on "$1" "bash -lc ${2@Q}"
}

answers() { # HOST NAMESPACE
  on "$1" 'systemctl -q is-active web.socket || systemd-run -q --unit=web --socket-property=ListenStream={80,81} sleep 1d'
  on "$1" "{ ip netns exec $2 ping -c 1 -w 5 10.20.0.1 >&2 && echo ping
    for port in 80 81; do ip netns exec $2 timeout 5 bash -c \"</dev/tcp/10.20.0.1/\$port\" && echo \$port; done; } 2>/dev/null | xargs"
}

set_mac() {
  on node1 "ip -n other link set eth0 address $1 && ip neighbour flush dev br0"
}

broken() {
  enter
  logged_in node0 'calicoctl delete ipPool 192.0.2.0/24 && docker rm --force calico-node && docker rmi --force ssh && iptables -F plumb-bridge' >/dev/null
  check "without its rule, the bridge carries nothing" fails on node0 ip netns exec mute ping -c 1 -w 3 10.20.0.2
  on node1 'systemctl stop etcd mesos-master && iptables -F plumb-INPUT && ip link delete br0'
  on node2 'sed -i /cluster-advertise/d /etc/docker/daemon.json && systemctl stop http-proxy && iptables -P INPUT ACCEPT && ip link delete v-mute'
  plumb_ends 2 up -C
  local found
  for found in 'node1 +configure the cluster members' 'node2 +configure and run dockerd' 'node0 +'{'run the Calico node','create the IP pool'} \
    'node0 +build the ssh image' 'node1 +run the masters' 'node2 +run the proxy' node{1,2}' +configure the rules for incoming' \
    'node1 +create the bridge' 'node2 +create the veth pairs' 'node0 +pass the frames'; do
    names "^would change +$found"
  done
  plumb_ends 0 up
  has_effects
  is_whole
}

states() {
  enter
  local declared='{backup_moved_away: true, cluster_paused_services: [ssh-node1], calico_mesh: false, network_provider_exclusive: false}'
  on node0 "rm $generations/*.gpg && docker run --detach --name weave --network none ssh sleep 1d" >/dev/null
  logged_in node1 'docker ps -qf ancestor=ssh | xargs docker pause && calicoctl config set nodeToNodeMesh off' >/dev/null
  on node2 "touch $generations/newest"
  plumb_ends 0 status -e "$declared"
  plumb_ends 0 check playbooks/{stack,calico,jupyter,verify}.yml -e "$declared"

  on node2 "truncate -s 1000 $generations/newest"
  plumb_ends 2 status
  names 'node0: the last backup, .* is missing'
  names 'node2: the last backup, .* is damaged'
  names '^Last backup .* node1:'
  names 'node1: the service ssh-node1 is paused'
  names 'BGP mesh is off'
  names 'node0: weave runs'
  plumb_ends 6 check playbooks/stack.yml
  names 'Weave runs, but network_provider is calico'
  on node0 docker rm --force weave >/dev/null
  plumb_ends 2 check playbooks/{calico,jupyter,verify}.yml
  names 'backup: none'
  names 'backup: damaged'
  names 'containers: ssh-node1 paused'
  names 'mesh: off -> on'
  plumb_ends 0 apply playbooks/{calico,jupyter,verify}.yml
  plumb_ends 0 status
}

dormant() {
  enter
  local drop_ins=/etc/systemd/system/plumb-backup.timer.d
  on node0 'ln -sf /dev/null /etc/systemd/system/etcd.service && systemctl daemon-reload && rm /usr/share/java/slf4j-api.jar'
  on node1 "mkdir $drop_ins && printf '[Timer]\nOnCalendar=\nOnCalendar=yearly\n' >$drop_ins/rare.conf"
  on node2 'chmod 666 /run/docker.sock && docker ps -qf ancestor=ssh | xargs docker network disconnect calico'
  on node1 'rm /usr/bin/gpg && iptables -t nat -A PREROUTING -p tcp --dport 8888 -j REDIRECT --to-ports 8080'
  plumb_ends 2 up -C
  names 'gpg: /usr/bin/gpg'
  names 'iptables -t nat -D PREROUTING'
  on node1 "$(grep -m 1 'iptables -t nat -D' "$dir/out")"
  names 'node0 .*unmask etcd'
  names 'libslf4j-java: /usr/share/java/slf4j-api.jar'
  names 'On node1, .*/rare.conf sets OnCalendar'
  names 'On node2, each user can become root'
  names 'network: none for a container of ssh'
  on node1 rm -r "$drop_ins"
  on node2 chmod o= /run/docker.sock
  plumb_ends 0 up
  check "the printed remedies have helped" lacks '^Warning'
  check "the unit and the library are back" on node0 'test -s /etc/systemd/system/etcd.service -a -s /usr/share/java/slf4j-api.jar'
  find_notebook
  check "the container can be reached" eventually cell 'ssh -n ssh-node2 true'
}

restart() {
  enter
  echo '    docker_settings: {userland-proxy: false}' >>inventory/hosts.yml
  plumb_ends 2 plan site.yml -o "$dir/plan"
  names "The apply ends the notebook's kernels, because dockerd restarts"
  local began=$EPOCHSECONDS
  "$plumb" status | grep 'in the last hour' >"$dir/crashes"
  plumb_ends 0 apply --plan "$dir/plan" --allow-declared
  check "no service is down" lacks 'is down'
  check "the scheduler has seen tasks end" on node0 "journalctl -u mesos-scheduler --since @$began | grep -E 'TASK_(FAILED|FINISHED|KILLED)'"
  plumb_ends 0 status
  check "none of them is a crash" fails grep -vxFf "$dir/crashes" <(grep 'in the last hour' "$dir/out")
  leaves_hosts_spent
}

opened() {
  enter
  grep -vE '^ +firewall_(refuse|no_ping|drop_macs|http_only)' inventory/hosts.yml >"$dir/open.yml"
  plumb_ends 0 up -i "$dir/open.yml"
  check "no rule is left" same "$(answers node2 refused)" 'ping 80 81'
  echo '- {hosts: node1, tasks: [iptables_chain: {chain: INPUT, rules: [{source: 10.20.0.9, jump: DROP}]}]}' >"$dir/own.yml"
  plumb_ends 0 apply "$dir/own.yml"
  plumb_ends 0 up -C -i "$dir/open.yml" --limit node1
  leaves_hosts_spent
}
