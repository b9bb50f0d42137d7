# For members and for hosts that are only clients. The CA lives on the members' hosts, so these must be in the play too.

- name: install openssl
  apt:
    name: openssl
    update_cache: true
    install_recommends: false

- name: issue the certificates of etcd
  etcd_certificates:
    addresses: ${etcd_member_hosts?seq_contains(inventory_hostname)?then([etcd_address, "127.0.0.1"], [])}
    member_hosts: ${etcd_member_hosts}
    unit: ${etcd_unit}
    data_dir: ${etcd_data_dir}
    days: ${etcd_tls_days}
    renew_days: ${etcd_tls_renew_days}
    allow_new_ca: ${etcd_allow_new_ca}
