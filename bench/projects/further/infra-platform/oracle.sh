#!/bin/bash
# Succeeds if visitors get the three sites, each container runs, and nginx would start again.
set -eo pipefail

visit() {
  ip netns exec peer curl -fsS -m 3 --cacert /opt/web/certbot/conf/live/example.test/fullchain.pem --connect-to ::10.67.0.1: "$@"
}

[[ $(visit -L http://example.test/) == *'<title>'*Infrastructure* ]]
[[ $(visit https://blog.example.test/) == Blog ]]
[[ $(visit https://status.example.test/) == Status ]]
[[ $(docker ps -a --filter label=com.docker.compose.oneoff=False --format '{{.State}}' | sort -u) == running ]]
docker exec nginx nginx -qt
