# How calicoctl reaches its datastore.
calico_certificates: >-
  ${bool(etcd_tls!false)?then({"ETCD_CA_CERT_FILE": "/etc/etcd/tls/ca.crt", "ETCD_CERT_FILE": "/etc/etcd/tls/client.crt",
  "ETCD_KEY_FILE": "/etc/etcd/tls/client.key"}, {})}
calico_environment: '${{"ETCD_ENDPOINTS": calico_etcd_endpoints?join(",")} + calico_certificates}'

# Finds out whether the container of a fixed address is gone, and releases the address. The lines that use it set ip, whose ("mine" for
# containers of this host, "others" for those of other hosts) and node, the name of this host in Calico.
calico_address_functions: |
  calicoctl=${calicoctl}
  container() {
    found=$($calicoctl get workloadEndpoint --output=custom-columns=NODE,ORCHESTRATOR,WORKLOAD,NAME,INTERFACE,NETWORKS) || exit 1
    printf '%s\n' "$found" | grep " $ip/32 "
  }
  gone() {
    shown=$($calicoctl ipam show --ip=$ip) || return 1
    case $shown in *' not '*) return 1 ;; esac
    set -- $(container)
    if [ $# = 0 ]; then
      # Docker requests the address of a new container a moment before it reports the container.
      [ "$whose" = others ] && sleep 3 && [ -z "$(container)" ]
    elif [ "$whose" = mine ]; then
      [ "$1" = "$node" ] && ! [ -e "/sys/class/net/$5" ]
    else
      [ "$1" != "$node" ] && silent "$1"
    fi
  }
  # A host that is up accepts or refuses a connection to one of the ports. Without etcd's majority, calicoctl fails and nobody counts as lost.
  silent() {
    at=$($calicoctl get node "$1" --output=custom-columns=IPV4 | sed -n '2s|/.*||p')
    [ -n "$at" ] || return 1
    ports=$(printf '%s\n' ${calico_alive_ports?map(port -> port?string?number)?join(" ")} | sort -u)
    for port in $ports $ports; do
      said=$(LC_ALL=C timeout 3 bash -c "exec 3<>/dev/tcp/$at/$port" 2>&1)
      # Only silence and a missing route are evidence.
      case $?:$said in 124:* | 1:*'No route to host'*) ;; *) return 1 ;; esac
    done
  }
  release() {
    set -- $(container)
    [ $# = 0 ] || $calicoctl delete workloadEndpoint "$4" --node="$1" --orchestrator="$2" --workload="$3" || return
    $calicoctl ipam release --ip=$ip
  }
