# One decision for all hosts of the group, one safe change at a time.
- name: configure the cluster members
  vars:
    etcd_scheme: ${bool(etcd_tls)?then("https", "http")}
    etcd_member_files: /etc/etcd/tls/member-${etcd_unit}
  etcd_member:
    name: ${etcd_name}
    peer_urls: ${etcd_scheme}://${etcd_address}:${etcd_peer_port}
    client_urls: ${etcd_scheme}://${etcd_address}:${etcd_client_port}
    listen_client_urls:
      - ${etcd_scheme}://${etcd_address}:${etcd_client_port}
      - ${etcd_scheme}://127.0.0.1:${etcd_client_port}
    data_dir: ${etcd_data_dir}
    token: ${etcd_cluster_token}
    unit: ${etcd_unit}
    state: ${etcd_state}
    # Includes the hosts that --limit excludes, so that they do not count as removed.
    members: ${etcd_member_hosts?map(member -> (hostvars[member].etcd_name)!member)}
    prune: ${etcd_prune}
    # Docker's cluster store requires the v2 API, which etcd 3.4 disables by default.
    enable_v2: true
    cert_file: ${bool(etcd_tls)?then(etcd_member_files + ".crt", omit)}
    key_file: ${bool(etcd_tls)?then(etcd_member_files + ".key", omit)}
    trusted_ca_file: ${bool(etcd_tls)?then("/etc/etcd/tls/ca.crt", omit)}
    peer_cert_file: ${bool(etcd_tls)?then(etcd_member_files + ".crt", omit)}
    peer_key_file: ${bool(etcd_tls)?then(etcd_member_files + ".key", omit)}
    peer_trusted_ca_file: ${bool(etcd_tls)?then("/etc/etcd/tls/ca.crt", omit)}
    settings: ${etcd_settings}
    patience: ${etcd_patience}
    allow_data_reset: ${etcd_allow_data_reset}
    allow_even: ${etcd_allow_even}
    allow_single: ${etcd_allow_single}
    recover_from: ${etcd_recover_from}
    accept_data_loss: ${etcd_accept_data_loss}
  register: etcd_membership

# The CA's key stays while another member on the same machine uses it.
- name: remove the keys of a removed member
  file:
    path: /etc/etcd/tls/${item}
    state: absent
  loop: ['member-${etcd_unit}.key', 'member-${etcd_unit}.crt', ca.key]
  when:
    - bool(etcd_tls) && etcd_state == "absent"
    - >-
      item != "ca.key" || !etcd_member_hosts?map(member -> (hostvars[member].ansible_host)!member)
      ?seq_contains(ansible_host!inventory_hostname)
