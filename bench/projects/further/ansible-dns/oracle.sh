#!/bin/bash
# Succeeds if the secondary gets answers and whole zones, and named would load them again.
set -eo pipefail

ask() {
  ip netns exec peer dig +time=2 +tries=1 @10.66.0.1 "$@"
}

[[ $(ask +short www.example.com) == 203.0.113.10 ]]
[[ $(ask +short MX example.com) == *mail.example.com.* ]]
[[ $(ask +short SOA dyn.example.com) == ns1.example.com.* ]]
named-checkconf -z >/dev/null
# This is last, because the firewall limits a secondary's connections.
[[ $(ask -k /etc/secondary.key AXFR example.com) == *www.example.com.* ]]
