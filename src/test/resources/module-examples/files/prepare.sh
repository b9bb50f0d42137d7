#!/bin/sh
# Creates the files, users and services that the examples name.
set -eu

write() { # FILE LINE...
  mkdir -p "${1%/*}"
  file=$1
  shift
  printf '%s\n' "$@" >"$file"
}

groupadd support
useradd --create-home bob
mkdir -p /var/log/app /srv/app/releases/42 /etc/yum.repos.d /etc/docker
cp /bin/true /usr/bin/dumpcap
write /srv/app/uploads/photo.jpg photo
write /srv/app/requirements.txt pip
write /etc/pip.conf '[global]' 'no-index = true' 'disable-pip-version-check = true'
write /srv/app/Dockerfile 'FROM scratch' 'COPY requirements.txt /'
write /srv/app/.dockerignore venv
write /usr/src/release/bin/app app
write /usr/src/app/Makefile 'app:; touch app'
write /opt/app/bin/migrate '#!/bin/sh' 'touch /var/lib/app/migrated'
chmod +x /opt/app/bin/migrate
write /var/lib/app/token token
write /var/log/app.log 'listening on port 8080'
write /etc/app/app.conf 'port = 8080'
write /etc/haproxy/conf.d/10-web 'listen web' '  bind 127.0.0.1:8081' '  timeout client 5s' '  timeout connect 5s' '  timeout server 5s'
write /etc/php/8.2/fpm/php.ini '[PHP]' 'memory_limit = 128M'
write /etc/wireguard/wg0.conf '[Peer]' 'PublicKey = Zmlyc3Q' '[Peer]' 'PublicKey = c2Vjb25k'
write /etc/tomcat10/server.xml '<Server><Service><Connector port="8080"/></Service></Server>'
write /etc/supervisor/conf.d/worker.conf '[program:worker]' 'command=sleep infinity' 'autostart=false'
write /etc/systemd/user/syncthing.service '[Service]' 'ExecStart=sleep infinity' '[Install]' 'WantedBy=default.target'
write /etc/mysql/conf.d/primary.cnf '[mysqld]' log_bin server_id=1
write /etc/selinux/config SELINUX=disabled SELINUXTYPE=targeted
mkdir -p /etc/selinux/targeted/policy
write /srv/health/health ok

systemctl daemon-reload
systemctl reload dbus
systemctl start postgresql mariadb supervisor
systemd-run --unit=health python3 -m http.server --bind 127.0.0.1 --directory /srv/health 8080
loginctl enable-linger deploy
runuser -u postgres -- createuser --superuser root
