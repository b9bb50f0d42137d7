#!/bin/sh
# Written by plumb. Runs etcdctl for this host's member, unless the command or the environment names another etcd or certificate.
# etcdctl refuses a flag whose variable is set too, so the login shell exports none.
if ! { printf '%s\n' "$@" && env; } | grep -Eiq '^(-C$|(--?|ETCDCTL_)(endpoint|peers|discovery|ca.?(cert|file)|cert|key(.file)?(=|$)))'; then
  export ETCDCTL_ENDPOINTS=${bool(etcd_tls)?then("https", "http")}://127.0.0.1:${int(etcd_client_port)}
<#if bool(etcd_tls)>
  tls=/etc/etcd/tls
  if [ "$ETCDCTL_API" = 2 ]; then
    export ETCDCTL_CA_FILE=$tls/ca.crt ETCDCTL_CERT_FILE=$tls/client.crt ETCDCTL_KEY_FILE=$tls/client.key
  else
    export ETCDCTL_CACERT=$tls/ca.crt ETCDCTL_CERT=$tls/client.crt ETCDCTL_KEY=$tls/client.key
  fi
</#if>
fi
exec "$(PATH=/usr/local/bin:/usr/bin && command -v etcdctl || echo /usr/bin/etcdctl)" "$@"
