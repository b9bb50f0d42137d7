#!/bin/bash
# Succeeds if a visitor gets the page from this host, and its server would start again. The balancer must use both web servers.
set -eo pipefail

if [[ $HOSTNAME == node0 ]]; then
  [[ $(curl -s -m 3 "http://$(hostname -I | cut -d' ' -f1)/") == "${page:-The site}"* ]]
  [[ $(socat stdio /var/lib/haproxy/stats <<<'show stat' | grep -c '^episode46,node.*,UP,') == 2 ]]
  grep -q "${balance:-balance}" /etc/haproxy/haproxy.cfg
  haproxy -q -c -f /etc/haproxy/haproxy.cfg
else
  [[ $(ip netns exec peer curl -s -m 3 "http://10.67.0.1:${port:-80}/") == "${page:-The site}"* ]]
  nginx -qt
fi
