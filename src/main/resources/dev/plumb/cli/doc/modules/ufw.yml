differences:
  - "A change that may cut plumb's connection is provisional: the host takes it back unless plumb can connect again."
unsupported:
  insert_relative_to=last-ipv4, insert_relative_to=first-ipv6, insert_relative_to=last-ipv6: "Leave out `insert` for the last position; `insert: 1` is the first one of either IP version."
examples: |
  - name: allow SSH and the web server
    ufw:
      rule: allow
      port: ${item}
      proto: tcp
    loop: ["22", "443"]

  - name: enable the firewall
    ufw:
      state: enabled
