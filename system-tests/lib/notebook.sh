# shellcheck shell=bash
# The layer with the whole cluster, and the use of its notebook.
# shellcheck disable=SC2154,SC2034 # accept.sh sets variables, and the suites use others

source "$here/lib/stack.sh"
readonly files=/var/lib/plumb-notebooks/files token_file=/etc/plumb-cluster/jupyter-token
# The host whose proxy and token the requests use.
via=node0 scheme=https base_url=''
layer=cluster

make_cluster() {
  reset_lab
  plumb_ends 0 up --lab-name "$lab_name" -e "stack=$stack" "${extra_vars[@]}" --report "json=$dir/first-apply"
  ((status != 0)) || save first.txt
}

cluster_is_ready() {
  each_host serves_page && has_no_problem
}

has_no_problem() {
  "$plumb" status -i "$inventory" -e "stack=$stack" "${extra_vars[@]}"
}

# What holds for each stack after make_cluster.
is_installed() {
  names "https://$(address_of node2):8888"
  check "neither the output nor the report has a token" fails grep -qF -e SWMTKN -f <(on node0 cat $token_file) "$dir"/{out,first-apply}
  check "each proxy serves the page" each_host serves_page
  is_closed_to_others
  is_in_sync playbooks/cluster.yml
}

# This machine is none of the cluster's hosts.
is_closed_to_others() {
  local host
  for host in "${hosts[@]}"; do
    check "of the ports of $host, only SSH and the proxy's are open" same "$("$here/lib/open-ports" "$lab_name" "$host" | xargs)" 'tcp/22 tcp/8888'
  done
  check "the notebook refuses a request without the token" each_host needs_token
}

# Jupyter leads from / to the list of files.
serves_page() {
  via=$1 api '' --location | grep -F '<title>Home'
}

needs_token() {
  same "$(curl -ks --noproxy '*' --max-time 20 -o /dev/null -w '%{http_code}' "$scheme://$(address_of "$1"):8888$base_url/api/contents")" 403 &&
    via=$1 api api/contents
}

api() {
  curl -kfsS --noproxy '*' --max-time 20 -H @<(echo "Authorization: token $(on "$via" cat $token_file)") "${@:2}" \
    "$scheme://$(address_of "$via"):8888$base_url/$1"
}

# Saves a file with a new random text, and keeps a copy.
save() {
  mkdir -p "$dir/saved"
  head -c 100000 /dev/urandom | base64 -w 0 >"$dir/saved/$1"
  printf '{"type": "file", "format": "text", "content": "%s"}' "$(<"$dir/saved/$1")" >"$dir/body"
  check "$1 is saved" eventually api "api/contents/$1" -X PUT --data-binary "@$dir/body"
}

has_work() {
  local file
  for file in "$dir"/saved/*; do
    api "files/${file##*/}" | cmp - "$file" || return
  done
}

# Sets $host and $container.
find_notebook() {
  for host in node1 node2 node0; do
    container=$(on "$host" 'timeout 20 docker ps -q --filter volume=/run/secrets/jupyter-token' 2>/dev/null)
    [[ -z $container ]] || return 0
  done
  return 1
}

is_replaced() {
  local old=$container host container
  find_notebook && [[ $container != "$old" ]]
}

# Runs a script in the container that find_notebook has found.
cell() {
  "$lab" ssh "$host" "docker exec -i $container sh -e" <<<"$1"
}

# Prints what changes with each start of a daemon.
daemons() {
  on "$1" systemctl show -P InvocationID etcd docker zookeeper mesos-{master,agent,scheduler} http-proxy notebook-sync
}

teardown_keeps_the_files() {
  save gone.txt
  plumb_ends 0 apply playbooks/teardown.yml -i "$inventory" -e teardown=yes
  names 'stay in /var/lib/plumb-notebooks'
  check "the files stay" cmp <(on node1 cat "$files/gone.txt") "$dir/saved/gone.txt"
  leaves_hosts_spent
}
