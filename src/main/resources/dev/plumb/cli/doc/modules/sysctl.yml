examples: |
  - name: forward packets
    sysctl:
      name: net.ipv4.ip_forward
      value: "1"
