#!/bin/sh
# Written by plumb. Runs calicoctl with the cluster's datastore, unless the environment names one.
if ! env | grep -Eq '^(CALICO_)?ETCD_(ENDPOINTS|AUTHORITY)='; then
<#list calico_environment as name, value>
  export ${name}=${quote(value)}
</#list>
fi
exec ${quote(calicoctl)} "$@"
