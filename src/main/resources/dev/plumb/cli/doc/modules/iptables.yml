examples: |
  - name: allow connections to the web server
    iptables:
      chain: INPUT
      protocol: tcp
      destination_port: "443"
      jump: ACCEPT
