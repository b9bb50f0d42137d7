#!/bin/bash
# Makes the certificate that certbot would fetch, and starts the applications behind the proxy.
set -e

apt-get -qqy install nftables
mkdir -p /etc/letsencrypt/live/example.test
cd /etc/letsencrypt/live/example.test
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=example.test \
  -addext 'subjectAltName=DNS:*.example.test' -keyout privkey.pem -out fullchain.pem
cp fullchain.pem chain.pem

echo '10.66.0.2 apps.internal' >>/etc/hosts
for application in cloud:8001 media:8002 wiki:8003 media:8004; do
  mkdir -p "/srv/${application%:*}"
  echo "This is ${application%:*}." >"/srv/${application%:*}/index.html"
  systemd-run -q --unit "application-${application#*:}" -p NetworkNamespacePath=/run/netns/peer \
    python3 -m http.server -d "/srv/${application%:*}" "${application#*:}"
done
