# shellcheck shell=bash
# For suites that use the notebook of a running cluster, after accept.sh.
# shellcheck disable=SC2154,SC2034 # accept.sh sets variables, and the suites use others

readonly files=/var/lib/plumb-notebooks/files token_file=/etc/plumb-cluster/jupyter-token
# The host whose proxy and token the requests use.
via=node0 scheme=http
# Further options for each run.
extra_vars=()

api() {
  curl -kfsS --noproxy '*' --max-time 20 -H @<(echo "Authorization: token $(on "$via" cat $token_file)") "${@:2}" \
    "$scheme://$(address_of "$via"):8888/$1"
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

eventually() {
  local deadline=$((SECONDS + ${patience:-300}))
  until "$@"; do
    ((SECONDS < deadline)) || return 1
    sleep 4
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

# The expected status, and the arguments of plumb.
ends_with() {
  "$plumb" "${@:2}" -i "$inventory" -e "stack=$stack" "${extra_vars[@]}" >"$dir/out" 2>&1
  status=$?
  [[ -z ${LOG-} ]] || cat "$dir/out" >>"$LOG"
  check "plumb ${*:2} ends with status $1" grep -xE "$1" <<<"$status"
}

names() {
  check "it names: $1" grep -E -- "$1" "$dir/out"
}

etcdctl() {
  on node0 "cd /etc/etcd/tls && etcdctl --endpoints=https://127.0.0.1:2379 --cacert=ca.crt --cert=client.crt --key=client.key $*"
}
