#!/bin/sh
# Installs what the examples of programs.yml assume, with the functions of InterruptionsLabTest.
set -eu
# shellcheck source=/dev/null
. /root/interruptions-programs.sh

# These hosts keep Debian's package lists in the usual place.
debian() { DEBIAN_FRONTEND=noninteractive apt-get install -qq --no-install-recommends "$@" >/dev/null; }

# Links /dev/NAME to a loop device; LVM then reports the link, not the device.
# The detach takes effect when its last user ends, with the host.
disk() {
  truncate -s 100M "/srv/given/$1.disk"
  free=$(losetup --find)
  [ -e "$free" ] || mknod "$free" b 7 "${free#/dev/loop}"
  losetup "$free" "/srv/given/$1.disk"
  systemd-run --quiet --service-type=exec --property="StandardInput=file:$free" sleep infinity
  losetup --detach "$free"
  ln -s "$free" "/dev/$1"
}

apt-get update -qq
need zookeeper mesos
mkdir -p /etc/zookeeper/conf /var/lib/zookeeper
ln -sf /etc/zookeeper/conf/zoo.cfg /srv/given/zookeeper/zoo.cfg
[ "$(hostname)" = node0 ] || exit 0

debian docker.io busybox-static
mkdir -p /srv/given/tree/a /srv/app /srv/web
install -D /bin/busybox /srv/given/tree/bin/busybox
systemd-run --quiet busybox httpd -f -p 127.0.0.1:8099 -h /srv/given
need registry compose etcd calico weave npm proxy disks

printf '%s\n' ETCD_LISTEN_CLIENT_URLS=http://0.0.0.0:2379 "ETCD_ADVERTISE_CLIENT_URLS=http://$(address):2379" >>/etc/default/etcd
systemctl restart etcd
docker tag plumb-lab/calico-node:stand-in.2 quay.io/calico/node:v1.1.3

echo '127.0.0.1 registry' >>/etc/hosts
docker tag 127.0.0.1:5000/cut 127.0.0.1:5000/app
docker push 127.0.0.1:5000/app
docker tag 127.0.0.1:5000/cut cut-base
(cd /srv/web && compose_file web)

echo '{"dependencies": {"cut-app": "1"}}' >/srv/app/package.json
echo registry=http://127.0.0.1:8099/npm/ >/srv/app/.npmrc

[ -e /dev/loop-control ] || mknod /dev/loop-control c 10 237
for name in vdb vdb1 vdc; do disk $name; done
