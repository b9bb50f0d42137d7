#!/bin/bash
# Adds what a stranger might add to any host, and prints a word for each addition that a report of it must contain.
set -e

echo '0 3 1 1 * root true' >/etc/cron.d/planted-job
echo 'games ALL=(root) /usr/bin/true' >/etc/sudoers.d/planted-rule
chmod 440 /etc/sudoers.d/planted-rule
echo '0 3 1 1 * true planted-crontab' | crontab -u www-data -
usermod -aG sudo games
printf '%s\n' planted-job planted-rule planted-crontab 'games in sudo'
for number in 1 2 3; do
  echo "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAI$(printf 'A%.0s' {1..42})$number planted-key-$number" >>/root/.ssh/authorized_keys
  echo "planted-key-$number"
done
for sites in /etc/nginx/conf.d /etc/apache2/sites-enabled; do
  [[ -d $sites ]] || continue
  echo '# a site' >$sites/planted-site.conf
  echo $sites/planted-site.conf
done
