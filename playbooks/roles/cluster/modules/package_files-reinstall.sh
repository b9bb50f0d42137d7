#!/bin/sh
# usage: PACKAGE...
export DEBIAN_FRONTEND=noninteractive
apt-get update -qq
apt-get install -qy --reinstall --no-install-recommends -o DPkg::Lock::Timeout=120 -o Dpkg::Options::=--force-confold "$@"
