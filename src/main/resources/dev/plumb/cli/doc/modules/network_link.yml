notes:
  - >-
    The running link is changed with `ip`. For the next boot, plumb writes files for systemd-networkd, ifupdown or its own unit `plumb-links`, and compares them separately. networkd is not reloaded, because that could affect other links.
  - >-
    networkd creates a VLAN or a port only if the other link's file names it, so plumb adds a drop-in there. `plumb-links` creates what the network manager cannot create in the right order: namespaces, pairs that cross them, and the links that ifupdown configures.
  - >-
    A link of another kind, VLAN number or peer is deleted and created again. A change of the link that carries plumb's connection, or of one below it, is refused unless `allow_lockout_risk` is set.
examples: |
  - name: a bridge with an address
    network_link:
      name: br0
      type: bridge
      addresses: [192.0.2.1/24]
