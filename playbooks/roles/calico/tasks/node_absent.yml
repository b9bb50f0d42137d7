- name: remove the Calico node
  calico_node:
    name: ${calico_name}
    etcd_endpoints: ${calico_etcd_endpoints}
    etcd_ca_cert_file: ${calico_certificates.ETCD_CA_CERT_FILE!omit}
    etcd_cert_file: ${calico_certificates.ETCD_CERT_FILE!omit}
    etcd_key_file: ${calico_certificates.ETCD_KEY_FILE!omit}
    calicoctl: ${calicoctl}
    state: absent
  when: docker_look.stdout?starts_with("answers")
