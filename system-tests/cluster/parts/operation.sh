# shellcheck shell=bash
# The parts of the script cluster about its daily use:
#
#   touched    files with a new time and the same content restart nothing; each number and boolean means the same as a string of -e
#   watched    plumb watch --repair starts a member of etcd and restores a pool, and leaves an edited port alone
#   state      plumb status, also with a stopped daemon and an unreachable host
#   https      HTTP, the cluster's CA, a renewal, the user's certificate, and a wrong key
#   logs       the logs of docker and of Mesos are limited
#   moved      node1 gets another address
# shellcheck disable=SC2154,SC2034 # the suite and its libraries share the variables

touched() {
  local given
  mapfile -t given < <(sed -nE 's/^( {4})?([a-z_0-9]+): ([0-9]+|true|false)$/--extra-vars=\2=\3/p' playbooks/roles/*/defaults/main.yml "$inventory")
  check "there are many variables" test ${#given[@]} -gt 40
  ends_with 0 check playbooks/cluster.yml "${given[@]}"
  each_host daemons >"$dir/before"
  each_host on 'find /etc/{etcd,docker,zookeeper,mesos,http-proxy,plumb-*,systemd/system} -type f -exec touch {} +'
  ends_with 0 apply playbooks/cluster.yml
  check "no daemon has restarted" diff "$dir/before" <(each_host daemons)
}

watched() {
  # The pool is unknown while the member is down, so its repair takes a second round.
  local patience=900 pool watcher project=$dir/project affected=(playbooks/{etcd,calico,proxy}.yml)
  pool=$(variable container_cidr)
  mkdir "$project" && cp -r playbooks templates "$project"
  (cd "$project" && "$plumb" apply "${affected[@]}" -i "$inventory" "${extra_vars[@]}") >"$dir/out" 2>&1
  check "the project is applied" same $? 0
  sed -i 's/^http_proxy_port: .*/http_proxy_port: 8080/' "$project/playbooks/roles/cluster/defaults/main.yml"
  check "the pool is deleted" calicoctl "delete ipPool $pool"
  check "a member is stopped" on node2 systemctl stop etcd
  (cd "$project" && exec "$plumb" watch "${affected[@]}" -i "$inventory" "${extra_vars[@]}" --repair --every 20s) >"$dir/out" 2>&1 &
  watcher=$!
  check "the member runs again" eventually on node2 systemctl is-active etcd
  check "the pool is back" eventually calicoctl "get ipPool | grep -F $pool"
  check "the watcher checks again" eventually has_checked "$(grep -c '^Checked' "$dir/out")"
  kill "$watcher"
  wait "$watcher"
  [[ -z ${LOG-} ]] || cat "$dir/out" >>"$LOG"
  names 'content: .*[(]pending'
  check "the port has stayed" each_host on 'grep -e --port=8888 /etc/systemd/system/http-proxy.service && ss -Hltn | grep :8888'
  check "the notebook answers" api api/contents
}

has_checked() {
  (($(grep -c '^Checked' "$dir/out") > $1))
}

# An expression over the JSON of plumb status.
status_has() {
  check "$1" python3 -c 'import json, sys; assert eval(sys.argv[2], json.load(open(sys.argv[1])))' "$dir/out" "$1"
}

state() {
  eventually find_notebook
  plumb_ends 0 status --lab-name "$lab_name" -e "stack=$stack"
  names "^Notebook +runs on $host"
  on node2 systemctl stop http-proxy
  ends_with 2 status --json
  status_has '[each.split(" is ")[0] for each in problems] == ["node2: the service http-proxy"] and leaders and all(leaders.values())'
  on node2 systemctl start http-proxy
  sed "/ansible_host: $(address_of node0)/a\\      ansible_port: 1" "$inventory" >"$dir/closed.yml"
  cp -r system-tests/cluster/group_vars "$dir"
  inventory=$dir/closed.yml ends_with 4 status
  names '^node0 +unreachable'
  names "^Notebook +runs on $host"
}

# A host, and the certificate to trust.
serves_https() {
  curl -fsS --noproxy '*' --max-time 20 --cacert "$2" "https://$(address_of "$1"):8888/api"
}

https() {
  local own name
  ends_with 0 apply playbooks/proxy.yml -e http_proxy_tls=false
  scheme=http check "HTTP is served on request" api api
  ends_with 2 check playbooks/proxy.yml
  ends_with 0 apply playbooks/{proxy,verify}.yml
  names "https://$(address_of node1):8888"
  "$plumb" run node0 -a 'cat /etc/http-proxy/ca.crt' -i "$inventory" >"$dir/ca.crt"
  check "one host's CA is valid for all" each_host serves_https "$dir/ca.crt"
  ends_with 0 check playbooks/proxy.yml
  on node1 rm /etc/http-proxy/ca.crt /etc/plumb-cluster/proxy-ca-secret
  ends_with 0 apply playbooks/proxy.yml -e 'http_proxy_tls_renew_days=740 http_proxy_tls_days=800'
  names 'ends within 740 days -> valid'
  check "the CA has stayed" each_host serves_https "$dir/ca.crt"
  for name in own other; do
    openssl req -x509 -newkey rsa:2048 -nodes -days 5 -subj /CN=own -addext "subjectAltName=IP:$(address_of node0)" \
      -keyout "$dir/$name.key" -out "$dir/$name.crt" 2>/dev/null
  done
  sed -i 's/$/\r/' "$dir"/own.{crt,key}
  own=(playbooks/proxy.yml -e "http_proxy_tls_certificate=$dir/own.crt")
  ends_with 3 apply "${own[@]}" -e "http_proxy_tls_key=$dir/other.key"
  names 'key does not match'
  check "the proxies still serve" each_host serves_https "$dir/ca.crt"
  ends_with 0 apply "${own[@]}" -e "http_proxy_tls_key=$dir/own.key" -vv --diff
  names 'ends within 14 days'
  check "the key is not shown" same "$(grep -cF -- "$(sed -n '5s/\r//p' "$dir/own.key")" "$dir/out")" 0
  check "the user's certificate is served" serves_https node0 "$dir/own.crt"
  ends_with 2 status
  names 'server.pem ends within 14 days'
  ends_with 0 apply playbooks/proxy.yml
  check "the CA's certificate is back" each_host serves_https "$dir/ca.crt"
}

logs() {
  eventually find_notebook
  check "the notebook prints 40 MB" on "$host" "docker exec $container sh -c 'head -c 30M /dev/zero | base64 -w 8000 >/proc/1/fd/1'"
  check "docker keeps three small files" same \
    "$(on "$host" "find /var/lib/docker/containers/$container* -name '*-json.log*' -size -11M | wc -l")" 3
  check "the sandbox's log is rotated" on "$host" 'systemctl is-active mesos-logrotate.timer && systemctl start mesos-logrotate &&
    find /var/lib/mesos* -name stdout.1 | grep . && ! find /var/lib/mesos* -name stdout -size +10M | grep .'
}

at_address() {
  ssh -F /dev/null -n -i "$key_file" -o "UserKnownHostsFile=$dir/known_hosts" -o ConnectTimeout=5 "root@$1" "${@:2}"
}

moved() {
  local old new
  old=$(address_of node1)
  new=${old%.*}.120
  sed "p; s/$old/$new/" "$known_hosts_file" >"$dir/known_hosts"
  sed "s/$old/$new/; s|$known_hosts_file|$dir/known_hosts|" "$inventory" >"$dir/moved.yml"
  cp -r system-tests/cluster/group_vars "$dir"
  local inventory=$dir/moved.yml
  at_address "$old" "sed -i s/$old/$new/ /etc/systemd/network/*.network && systemd-run --quiet --on-active=1 networkctl reload"
  check "the host answers at $new" eventually at_address "$new" true
  ends_with 0 apply playbooks/cluster.yml -e zookeeper_allow_membership_change=true
  ends_with 0 status
  leaves_hosts_spent
}
