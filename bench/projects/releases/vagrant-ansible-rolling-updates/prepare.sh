#!/bin/bash
# Gives the balancer the socket that the rolling play expects, and serves the site's repository from it.
set -e

apt-get -qqy install curl git
[[ $HOSTNAME == node0 ]] || exit 0
apt-get -qqy install haproxy socat
sed -i 's|/run/haproxy/admin.sock|/var/lib/haproxy/stats|' /etc/haproxy/haproxy.cfg
systemctl restart haproxy

release() {
  git add -A
  git -c user.name=lab -c user.email=lab@example.test commit -qm "$1"
  git tag "$1"
}

git init -q -b main /srv/site.git
cd /srv/site.git
echo 'The site. First edition' >index.html
release release-0.01
echo 'The site. Second edition' >index.html
release release-0.02
mkdir public
mv index.html public
release release-0.03
systemd-run -q git daemon --export-all --base-path=/srv
