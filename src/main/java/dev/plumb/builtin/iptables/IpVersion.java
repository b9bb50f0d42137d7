package dev.plumb.builtin.iptables;

/** The IP version that rules are for. */
enum IpVersion {
  IPV4,
  IPV6
}
