# shellcheck shell=sh
# The host's part of InterruptionsLabTest. /srv/given has the inputs; each case works in /srv/cut.

prepare() {
  apt-get update -qq
  apt-get install -y -qq --no-install-recommends git curl zip unzip gpg cron acl sudo openssl locales tzdata python3-venv
  DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends busybox-static postgresql mariadb-server docker.io debconf-utils
  rm -rf /srv/given
  mkdir -p /srv/given/tree/a/b /srv/given/skel/.config /srv/given/lists/partial
  cd /srv/given || exit
  for i in $(seq 100); do
    for folder in tree tree/a tree/a/b skel/.config; do echo "$folder $i" >"$folder/f$i"; done
  done
  seq 200000 | tee tree/large >skel/.large
  ln -s f1 tree/link
  tar -C tree -cf tree.tar .

  export GIT_AUTHOR_NAME=a GIT_AUTHOR_EMAIL=a@example.com GIT_COMMITTER_NAME=a GIT_COMMITTER_EMAIL=a@example.com
  git config --global protocol.file.allow always
  cp -a tree repo
  (cd repo && git init -q -b main && git add . && git commit -qm 1 && git tag one && sed -i 's/$/ 2/' f* large && git mv a c && git commit -qam 2)
  (mkdir outer && cd outer && git init -q -b main && git submodule -q add /srv/given/repo inner && git commit -qm 1)

  for name in cut-lib cut-app; do
    mkdir -p $name/DEBIAN $name/opt/$name
    cp -a tree/a/b $name/opt/$name
    printf '%s\n' "Package: $name" 'Version: 1' 'Architecture: all' 'Maintainer: plumb' 'Description: test' >$name/DEBIAN/control
    [ $name = cut-lib ] || echo 'Depends: cut-lib' >>$name/DEBIAN/control
    printf '#!/bin/sh\nsleep 0.1; touch /srv/cut/%s\n' $name >$name/DEBIAN/postinst
    chmod 755 $name/DEBIAN/postinst
    dpkg-deb -Znone -b $name $name.deb >&2
    cat $name/DEBIAN/control
    printf 'Filename: ./%s.deb\nSize: %s\nSHA256: %s\n\n' $name "$(stat -c %s $name.deb)" "$(sha256sum <$name.deb | cut -c 1-64)"
  done >Packages
  # Without Debian's lists, apt is fast.
  echo 'deb [trusted=yes] file:/srv/given ./' >sources.list
  mkdir -p /etc/apt/unused
  mv /etc/apt/sources.list /etc/apt/sources.list.d/* /etc/apt/unused 2>/dev/null || :
  cp sources.list /etc/apt/sources.list
  apt-get update -qq
  cp /usr/share/keyrings/debian-archive-bookworm-stable.gpg key.gpg
  mkdir cgi-bin
  printf '#!/bin/sh\nsleep 0.1; echo; echo answer\n' >cgi-bin/post
  chmod +x cgi-bin/post
  mkdir -p image/bin
  cp /bin/busybox image/bin
  tar -C image -c . | docker import - cut-base >&2
  printf 'CREATE TABLE IF NOT EXISTS t (n int PRIMARY KEY);\nDELETE FROM t;\nINSERT INTO t VALUES (1), (2);\n' >dump.sql
  systemctl stop cut-httpd 2>/dev/null || :
  systemd-run -q --unit cut-httpd busybox httpd -f -p 127.0.0.1:8099 -h /srv/given
}

pg() { runuser -u postgres -- psql -XAtq "$@"; }

# Prints what a task may have changed or left. $1 matches the files whose content is random.
state() {
  for i in $(seq 100); do
    pgrep -f '[_]lock=/run/plumb/lock' >/dev/null || ls -d /dev/shm/plumb.* >/dev/null 2>&1 || break
    sleep 0.1
  done
  set -- "$1" /etc /home /opt/cut-* /srv/cut /root/.ssh /tmp /var/tmp /dev/shm /var/spool/cron /usr/sbin/policy-rc.d* /run/plumb-mount
  random=$1
  shift
  # A service such as timedated exits when it is idle, and its private /tmp goes with it.
  list() {
    find "$@" 2>/dev/null | grep -Ev '/etc/[a-z]*-( |$)|/[.]git/|/__pycache__|/etc/ssl/certs/|/dev/shm/PostgreSQL|/tmp/systemd-private-[^/]*-systemd-'
  }
  list "$@" -printf '%p %y %m %u:%g %l\n' | sort
  list "$@" -type f | grep -Ev "$random" | sort | xargs -d '\n' cksum
  find /srv/cut /var/lib/plumb '(' -name '*.lock' -o -name 'tmp_*' -o -path '*unfinished*' ')' -type f
}
