#!/bin/bash
# Installs docker and compose, and makes the base image of this host's Python, with Debian's FastAPI and uvicorn.
set -eo pipefail

apt-get -qqy install busybox-static curl docker.io python3-email-validator python3-fastapi uvicorn
mkdir -p /var/tmp/images/lists/partial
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

mkdir -p root/{etc,home,tmp,usr/{bin,sbin,lib,lib64}}
ln -s usr/{bin,sbin,lib,lib64} root
programs=(/usr/bin/{busybox,python3,uvicorn} /usr/sbin/{groupadd,useradd})
ldd /usr/bin/python3 /usr/sbin/useradd /usr/lib/python3.*/lib-dynload/*.so | awk '$3 ~ /^\// { print $3 }' | sort -u | xargs cp -Lt root/usr/lib
cp -rL --parents "${programs[@]}" /usr/lib64/ld-linux-* /etc/{passwd,group} root
cp -a --parents /usr/lib/python3* root
ln -s python3 root/usr/bin/python
chroot root /bin/busybox --install -s /bin
tar -c -C root . | docker import -c 'ENV PATH=/usr/sbin:/usr/bin' -c 'CMD ["python3"]' - localhost/python
