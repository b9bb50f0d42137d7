#!/bin/bash
# Installs docker, compose and a registry, and pushes images that are made of Debian's packages.
# nginx, Redis and PHP are real. WordPress is one page that needs Redis, and Gatus is a static page.
set -eo pipefail

apt-get -qqy install docker.io docker-registry nftables
cat >/etc/docker/registry/config.yml <<'END'
version: 0.1
storage: {filesystem: {rootdirectory: /var/lib/docker-registry}}
http: {addr: "127.0.0.1:5000"}
END
systemctl restart docker-registry

mkdir -p /var/tmp/images/{lists/partial,debs/partial,root}
cd /var/tmp/images
if ! docker compose version; then
  # Debian 12 has only version 1, so the program comes from the package of Debian 13.
  awk '$1 == "deb" { print "deb", $2, "trixie main"; exit }' /etc/apt/sources.list >sources.list
  newer=(-o Dir::Etc::sourcelist="$PWD/sources.list" -o Dir::Etc::sourceparts=- -o Dir::State::lists="$PWD/lists"
    -o Dir::Cache::pkgcache= -o Dir::Cache::srcpkgcache= -o Acquire::Languages=none)
  apt-get -qq "${newer[@]}" update
  apt-get -qq "${newer[@]}" download docker-compose
  dpkg-deb -x docker-compose_*.deb compose
  install -D "$(find compose -type f -name docker-compose -size +1M)" /usr/local/lib/docker/cli-plugins/docker-compose
fi
apt-get -qqy install --download-only -o Dir::Cache::archives="$PWD/debs" busybox-static nginx redis-server php-fpm
for package in debs/*.deb; do dpkg-deb -x "$package" root; done

# tree NAME [PROGRAM] makes the files of an image: BusyBox, and the program with its libraries.
tree() {
  mkdir -p "$1"/{bin,etc,lib,lib64,run,tmp}
  cp "$(find root -type f -name busybox -size +100k)" "$1/bin"
  chroot "$1" /bin/busybox --install -s /bin
  cp /etc/passwd /etc/group "$1/etc"
  [[ $2 ]] || return 0
  cp -L "$2" "$1/bin"
  cp -L /lib64/ld-linux-* "$1/lib64"
  LD_LIBRARY_PATH=$(echo "$PWD"/root/{,usr/}lib/*-linux-gnu | tr ' ' :) ldd "$2" | awk '$3 ~ /^\// { print $3 }' | xargs cp -Lt "$1/lib"
}

# push TREE COMMAND IMAGE... Each image gets its own ID, as releases have.
push() {
  for image in "${@:3}"; do
    tar -c -C "$1" . | docker import -c 'ENV PATH=/bin' -c "LABEL release=$image" -c "CMD [\"sh\", \"-c\", \"$2\"]" - "localhost:5000/$image"
    docker push -q "localhost:5000/$image"
    docker rmi "localhost:5000/$image"
  done
}

tree nginx root/usr/sbin/nginx
mkdir -p nginx/{etc/nginx,var/lib/nginx,var/log/nginx}
cp root/etc/nginx/{mime.types,fastcgi_params} nginx/etc/nginx
echo 'user www-data; events {} http { include mime.types; include conf.d/*.conf; }' >nginx/etc/nginx/nginx.conf
push nginx "exec nginx -g 'daemon off;'" nginx:1.27 nginx:1.28

tree redis root/usr/bin/redis-server
push redis 'exec redis-server' redis:7-alpine

tree wordpress root/usr/sbin/php-fpm?.?
cp -rL --parents /usr/share/zoneinfo/{UTC,Etc} wordpress
printf '%s\n' '[global]' 'error_log = /proc/self/fd/2' '[www]' 'user = www-data' 'listen = 0.0.0.0:9000' 'pm = static' 'pm.max_children = 2' >wordpress/etc/fpm.conf
cat >wordpress/index.php <<'END'
<?php
if (@fsockopen('redis', 6379, $number, $text, 1)) echo "Blog\n"; else http_response_code(500);
END
mv wordpress/bin/php-fpm?.? wordpress/bin/php-fpm
push wordpress 'cp /index.php /var/www/html; touch /var/www/html/wp-settings.php; exec php-fpm -nFy /etc/fpm.conf' wordpress:6-fpm-alpine

tree small
echo Status >small/tmp/index.html
printf '#!/bin/sh\n' | tee small/bin/wp small/bin/renew >/dev/null
chmod +x small/bin/{wp,renew}
serve='trap exit TERM; httpd -f -h /tmp -p'
push small "$serve 8080 & wait" twinproduction/gatus:stable twinproduction/gatus:v5
push small 'echo unknown key in config.yaml; exit 1' twinproduction/gatus:v6
push small "$serve 80 & wait" wordpress:6-apache
push small true wordpress:cli certbot/certbot

mkdir -p /opt/web/{certbot/conf/live/example.test,wordpress/wp-content}
touch /opt/web/wordpress/wp-content/object-cache.php
cd /opt/web/certbot/conf/live/example.test
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=example.test -keyout privkey.pem -out fullchain.pem \
  -addext subjectAltName=DNS:example.test,DNS:www.example.test,DNS:blog.example.test,DNS:status.example.test
