# shellcheck shell=bash
# shellcheck disable=SC2154 # lab/lab sources the other files first
# Lets twins reach the sources that the project lists, and records those that they could not reach.
#
# The packet filter still forwards nothing more. It redirects the twins' connections to HAProxy on this machine, which reads
# the name from the TLS greeting or the HTTP request, resolves that name itself, and connects. dnsmasq resolves for both.

readonly sources_dir=$lab_dir/sources resolver_port=19953 proxy_port=19980
# This machine, link-local addresses, multicast, and the metadata services that lie elsewhere: Alibaba's, Azure's and Oracle's.
readonly never_sources=(0.0.0.0/8 127.0.0.0/8 169.254.0.0/16 224.0.0.0/3 100.100.100.200 168.63.129.16 192.0.0.192)

source_processes=()

# Call it after make_network, and before a twin runs.
open_sources() {
  rm -rf "$sources_dir"
  mkdir "$sources_dir"
  : >"$shared/blocked"
  # A test that was killed has left its rules.
  close_sources
  if has_sources; then
    # shellcheck disable=SC2034 # need_tools reads it
    local tools=(dnsmasq haproxy)
    need_tools
    write_source_tables
    proxy_configuration >"$sources_dir/haproxy.cfg"
    mkfifo "$sources_dir/refused"
    start_source_process dnsmasq dnsmasq --keep-in-foreground --conf-file=/dev/null --pid-file= --log-facility=- \
      --bind-interfaces --listen-address="$gateway" --port="$resolver_port" --user=nobody
    # In its directory, because HAProxy's syntax cannot have every path.
    start_source_process haproxy env -C "$sources_dir" sh -c 'exec haproxy -db -f haproxy.cfg 1<>refused'
    wait_for_listener dnsmasq "$resolver_port" "${source_processes[0]}"
    wait_for_listener haproxy "$proxy_port" "${source_processes[1]}"
    redirect_to_sources
  fi
  start_recorder
}

close_sources() {
  local process
  for process in "${source_processes[@]}"; do
    # The id of one that has ended may be a stranger's by now.
    ! grep -qsx "PPid:[[:space:]]*$$" "/proc/$process/status" || kill -KILL "$process" 2>/dev/null || true
  done
  source_processes=()
  ! has_number || drop_chain nat PREROUTING "$tables_chain-IN"
}

# The kernel ends it with this shell. A program that changes its user loses that setting, so it runs in a pid namespace
# whose first process is a shell.
start_source_process() { # NAME COMMAND...
  setpriv --pdeathsig KILL unshare --pid --fork --kill-child sh -c '"$@"; exit' sh "${@:2}" \
    </dev/null >"$sources_dir/$1.log" 2>&1 6>&- 9>&- &
  source_processes+=("$!")
  disown
}

wait_for_listener() { # NAME PORT PROCESS
  local deadline=$((SECONDS + 60))
  until [[ -n $(ss -Hltn src "$gateway:$2") ]]; do
    if ! start_time_of "$3" >/dev/null || ((SECONDS >= deadline)); then
      tail -n 15 "$sources_dir/$1.log"
      fail "$exit_failed" "$1 did not start, so the twins cannot reach their sources"
    fi
    sleep 0.1
  done
}

# The names and addresses are data in files of their own, and never a part of a configuration.
write_source_tables() {
  local entry byte='(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])'
  for entry in "${source_entries[@]}"; do
    if [[ $entry == *:* ]]; then echo "$entry"; else printf '%s\n' "$entry":{80,443}; fi
  done >"$sources_dir/entries"
  sed '/^\*/d' "$sources_dir/entries" >"$sources_dir/names"
  sed -n 's/^\*//p' "$sources_dir/entries" >"$sources_dir/suffixes"
  { [[ ! -e $shared/inventory-hosts ]] || tr '[:upper:]' '[:lower:]' <"$shared/inventory-hosts"; } |
    sed -nE 's/\.$//; /^[a-z0-9_:][a-z0-9_.:-]*$/p' | sort -u >"$sources_dir/closed-names"
  {
    cat "$sources_dir/closed-names"
    # getent fails if any name is unknown.
    grep -vE ':|^[0-9]+(\.[0-9]+){3}$' "$sources_dir/closed-names" | xargs -r -n 4 -P 16 getent ahosts | awk '{print $1}' || true
  } >"$sources_dir/inventory-addresses"
  perl -MSocket=inet_pton,AF_INET6 -nle 'print if inet_pton(AF_INET6, $_)' "$sources_dir/inventory-addresses" >"$sources_dir/closed-ipv6"
  {
    printf '%s\n' "${never_sources[@]}" "$network"
    ip -oneline -4 address show | awk '{sub(/\/.*/, "", $4); print $4}'
    sed 's/^::ffff://' "$sources_dir/inventory-addresses"
  } | grep -E "^$byte(\.$byte){3}(/[0-9]+)?\$" | sort -u >"$sources_dir/closed-addresses"
}

# A connection without a name is refused. The log has a line for each refusal: the name or "-", the twin, and its destination.
proxy_configuration() {
  cat <<CONFIGURATION
global
  uid 65534
  gid 65534
  nbthread 1
  maxconn 400
  log stdout format raw daemon info

resolvers machine
  nameserver dnsmasq $gateway:$resolver_port
  accepted_payload_size 4096
  timeout retry 3s

defaults
  timeout connect 15s
  timeout client 10m
  timeout server 10m

frontend twins
  bind $gateway:$proxy_port
  log global
  # A check of the port alone asks for no name.
  option dontlognull
  log-format "%[var(txn.refused)] %ci %[var(sess.address)] %[var(sess.port)]"
  tcp-request connection reject unless { src $network }
  tcp-request session set-var(sess.address) dst
  tcp-request session set-var(sess.port) dst_port
  tcp-request inspect-delay 10s
  tcp-request content accept if HTTP
  tcp-request content accept if { req.ssl_sni -m found }
  tcp-request content reject
  use_backend plain if HTTP
  default_backend tls

backend tls
  tcp-request inspect-delay 20s
$(proxy_rules 'tcp-request content' req.ssl_sni)

# Each request of a connection can name another host.
backend plain
  mode http
$(proxy_rules http-request 'req.hdr(host),field(1,:)')
CONFIGURATION
}

proxy_rules() { # KEYWORD SAMPLE
  local by_ipv6=''
  # The inventory may have only the other address of a host.
  [[ ! -s $sources_dir/closed-ipv6 ]] ||
    by_ipv6=$'do-resolve(txn.other,machine,ipv6) var(txn.name)\nreject if { var(txn.other) -m ip -f closed-ipv6 }'
  sed "/./s/^/  $1 /" <<RULES
set-var(txn.name) $2,lower,rtrim(.)
reject unless { var(txn.name) -m reg ^[a-z0-9_.-]+\$ }
set-var(txn.refused) var(txn.name)
set-var(txn.entry) var(txn.name),concat(:,sess.port)
reject unless { var(txn.entry) -m str -f names } || { var(txn.entry) -m end -f suffixes }
reject if { var(txn.name) -m str -f closed-names }
do-resolve(txn.address,machine,ipv4) var(txn.name)
reject unless { var(txn.address) -m ip 0.0.0.0/0 }
reject if { var(txn.address) -m ip -f closed-addresses }
$by_ipv6
set-dst var(txn.address)
set-log-level silent
RULES
  echo '  server source 0.0.0.0:0'
}

redirect_to_sources() {
  local chain=$tables_chain-IN address protocol port
  lock_machine
  {
    echo '*nat'
    echo ":$chain - [0:0]"
    echo "-A $chain ! -i $bridge -j RETURN"
    for address in "$gateway" $(resolver 2>/dev/null | awk '$1 == "nameserver" && $2 ~ /^[0-9.]+$/ {print $2}'); do
      for protocol in udp tcp; do
        echo "-A $chain -d $address -p $protocol --dport 53 -j DNAT --to-destination $gateway:$resolver_port"
      done
    done
    # What the filter accepts takes its usual way, and what stays closed is refused before a connection exists.
    iptables -w -S "$tables_chain" 2>/dev/null | sed -n "s/^-A $tables_chain \(-d .*--dport .*\) -j ACCEPT\$/-A $chain \1 -j RETURN/p"
    sed "s/.*/-A $chain -d & -j RETURN/" "$sources_dir/closed-addresses"
    # A project may name other resolvers.
    for protocol in udp tcp; do
      echo "-A $chain -p $protocol --dport 53 -j DNAT --to-destination $gateway:$resolver_port"
    done
    cut -d: -f2 "$sources_dir/entries" | sort -nu | while read -r port; do
      echo "-A $chain -p tcp --dport $port -j DNAT --to-destination $gateway:$proxy_port"
    done
    echo "-I PREROUTING -j $chain"
    echo COMMIT
  } | iptables-restore -w --noflush
  iptables -w -I "$tables_chain" -i "$bridge" -d "$gateway" -m conntrack --ctstate DNAT -j ACCEPT
  unlock_machine
}

# It only listens, so a test goes on without it. debootstrap needs Perl too.
start_recorder() {
  local deadline=$((SECONDS + 30)) domains
  domains=$(resolver 2>/dev/null | awk '$1 == "search" || $1 == "domain" {$1 = ""; print}')
  start_source_process recorder perl "$here/record-blocked" "$gateway" "$(<"/sys/class/net/$bridge/ifindex")" "$shared/blocked" \
    "$sources_dir/refused" "$shared/inventory-hosts" "$domains"
  until grep -qsx listening "$sources_dir/recorder.log"; do
    if ! start_time_of "${source_processes[-1]}" >/dev/null || ((SECONDS >= deadline)); then
      complain "the report cannot name the sources that were blocked: $(tail -n 1 "$sources_dir/recorder.log")"
      return
    fi
    sleep 0.05
  done
}
