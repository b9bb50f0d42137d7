#!/bin/bash
# Does what the project's _init.yml does, and creates the application's database.
set -e

apt-get -qqy install cron curl openssl python3 sqlite3 ufw
ufw allow 22
useradd -m ansible
useradd -m websites
openssl genpkey -genparam -algorithm DH -pkeyopt group:ffdhe4096 -out /etc/ssl/ffdhe4096.pem
install -d -o websites -m 700 /var/lib/dihr
runuser -u websites -- sqlite3 /var/lib/dihr/rules.db "CREATE TABLE rules (answer); INSERT INTO rules VALUES ('yes')"
