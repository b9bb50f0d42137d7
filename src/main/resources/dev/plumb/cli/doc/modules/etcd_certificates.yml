examples: |
  - etcd_certificates:
      addresses: [192.168.199.108]
      data_dir: /var/lib/etcd/cluster
