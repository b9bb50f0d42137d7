# shellcheck shell=bash
# shellcheck disable=SC2154 # lab/lab sources common.sh and network.sh first
# A closed lab: its hosts reach each other, the control machine, the resolver and the package sources, and nothing else.

# The one that the cluster's playbooks configure for npm on the hosts.
npm_registry=$(sed -nE 's,^http_proxy_registry: https?://([^/:]+).*,\1,p' "${BASH_SOURCE[0]%/*}/../../playbooks/roles/cluster/defaults/main.yml" 2>/dev/null) || true
readonly npm_registry

# The lab remembers an option. The variable holds for one command, so that a test leaves a user's lab as it was.
choose_access() { # closed, open, or nothing for what the lab has
  case $1 in
    closed) touch "$lab_dir/closed" ;;
    open) rm -f "$lab_dir/closed" ;;
  esac
  [[ $1 != open ]] || unset PLUMB_LAB_CLOSED
}

check_access_variable() {
  [[ ${PLUMB_LAB_CLOSED:-yes} == yes ]] || fail "$exit_usage" "PLUMB_LAB_CLOSED must be 'yes' or empty; it is '$PLUMB_LAB_CLOSED'"
}

must_be_closed() {
  [[ -n ${PLUMB_LAB_CLOSED-} || -e $lab_dir/closed ]]
}

# As the packet filter has it now.
is_closed() {
  has_number && [[ $(iptables -w -S "$tables_chain" 2>/dev/null) == *'-j REJECT'* ]]
}

# The rules for packets that leave the lab, as iptables-restore reads them.
rules_for_leaving() {
  local address port protocol rule="-A $tables_chain -i $bridge"
  if ! must_be_closed; then
    echo "$rule -j ACCEPT"
    return
  fi
  echo "$rule -o $bridge -j ACCEPT"
  for address in $(resolver 2>/dev/null | awk '$1 == "nameserver" && $2 ~ /^[0-9.]+$/ {print $2}'); do
    for protocol in udp tcp; do
      echo "$rule -d $address -p $protocol --dport 53 -j ACCEPT"
    done
  done
  package_source_addresses | sort -u | while read -r address port; do
    echo "$rule -d $address -p tcp --dport $port -j ACCEPT"
  done
  # Rejected, not dropped: a task fails at once.
  echo "$rule -p tcp -j REJECT --reject-with tcp-reset"
  echo "$rule -j REJECT"
}

# Prints "ADDRESS PORT" for each. A cloud's link-local addresses have its credentials, so no image can open them.
package_source_addresses() {
  local name port
  { base_package_sources && printf '%s\n' "$npm_registry "{80,443} | sed '/^ /d'; } | while read -r name port; do
    getent ahostsv4 "$name" | awk -v port="$port" '$1 !~ /^169\.254\./ {print $1, port}' || ((port == 80)) ||
      complain "$name does not resolve: the hosts of this closed lab cannot reach it until the next 'up'"
  done
}

# The rules are for IPv4, and the lab routes no IPv6.
close_ipv6() {
  local setting=/proc/sys/net/ipv6/conf/$bridge/disable_ipv6
  [[ -e $setting ]] || return 0
  if must_be_closed; then echo 1; else echo 0; fi >"$setting"
}
