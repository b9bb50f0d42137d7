differences:
  - "A change that may cut plumb's connection is provisional: the host takes it back unless plumb can connect again."
examples: |
  - name: allow the web server and enable the firewall
    ufw:
      rule: allow
      port: "443"
      proto: tcp
      state: enabled
