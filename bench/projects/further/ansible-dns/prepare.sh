#!/bin/bash
# Installs BIND without starting it, because its default settings query the root servers. Gives the secondary its key.
set -e

printf '#!/bin/sh\nexit 101\n' >/usr/sbin/policy-rc.d
chmod +x /usr/sbin/policy-rc.d
apt-get -qqy install bind9 bind9-dnsutils
rm /usr/sbin/policy-rc.d
echo 'options { directory "/var/cache/bind"; recursion no; dnssec-validation no; };' >/etc/bind/named.conf.options
echo 'key "axfr-key" { algorithm hmac-sha256; secret "b25seS1mb3ItdGhlLWxhYg=="; };' >/etc/secondary.key
