notes:
  - A member's certificate also has the other addresses of its host, because etcd rejects a peer whose packets come from an address that its certificate lacks.
  - A CA that ends within `renew_days` causes a warning.
examples: |
  - etcd_certificates:
      addresses: [192.168.199.108]
      data_dir: /var/lib/etcd/cluster
