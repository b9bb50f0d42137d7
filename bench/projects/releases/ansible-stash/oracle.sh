#!/bin/bash
# Succeeds if a visitor gets the application's page, and nginx would start again.
set -eo pipefail

[[ $(ip netns exec peer curl -fskL -m 3 --location-trusted -u "${login:-:}" --connect-to ::10.67.0.1: http://darfichheuteraus.de/) == Today*yes* ]]
nginx -qt
