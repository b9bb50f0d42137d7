#!/bin/sh
# usage: HOST    Prints the id and the availability of its node.
systemctl is-active --quiet docker.service || exit 0
timeout 30 docker node ls --filter "node.label=plumb.host=$1" --format '{{.ID}} {{.Availability}}'
