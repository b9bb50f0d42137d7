examples: |
  - name: hosts of the cluster
    blockinfile:
      path: /etc/hosts
      block: |
        192.0.2.11 db1
        192.0.2.12 db2
