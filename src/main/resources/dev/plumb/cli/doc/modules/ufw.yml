examples: |
  - name: allow the web server and enable the firewall
    ufw:
      rule: allow
      port: "443"
      proto: tcp
      state: enabled
