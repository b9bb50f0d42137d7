# How calicoctl reaches its datastore.
calico_certificates: >-
  ${bool(etcd_tls)?then({"ETCD_CA_CERT_FILE": "/etc/etcd/tls/ca.crt", "ETCD_CERT_FILE": "/etc/etcd/tls/client.crt",
  "ETCD_KEY_FILE": "/etc/etcd/tls/client.key"}, {})}
calico_environment: '${{"ETCD_ENDPOINTS": calico_etcd_endpoints?join(",")} + calico_certificates}'

calico_addresses_program: /usr/local/sbin/calico-addresses
calico_addresses_environment: '${calico_environment + {"CALICOCTL": calicoctl, "ALIVE_PORTS": unique(calico_alive_ports)?join(" ")}}'
