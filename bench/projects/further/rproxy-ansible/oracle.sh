#!/bin/bash
# Succeeds if visitors get each site, and nginx would start again.
set -eo pipefail

visit() {
  ip netns exec peer curl -sS -m 3 --cacert /etc/letsencrypt/live/example.test/fullchain.pem --connect-to ::10.67.0.1: "$@"
}

for site in cloud media; do
  [[ $(visit "https://$site.example.test/") == "This is $site." ]]
  [[ $(visit -o /dev/null -w '%{redirect_url}' "http://$site.example.test/") == "https://$site.example.test"* ]]
done
# The proxy accepts an upload, whatever the application makes of it.
[[ $(head -c 2M /dev/zero | visit --data-binary @- -o /dev/null -w '%{http_code}' https://cloud.example.test/) != 413 ]]
nginx -qt
