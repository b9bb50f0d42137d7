# For hosts outside the group etcd; tasks/absent.yml removes the files of the others.
- name: remove the client certificate
  file:
    path: /etc/etcd/tls
    state: absent
  when: bool(etcd_tls) && !groups.etcd?seq_contains(inventory_hostname)
