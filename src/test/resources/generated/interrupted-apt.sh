# Starts an apt-get that is killed, with its dpkg, by a script of a package: interrupted-apt.sh PACKAGE SCRIPT VERB
# demo-app depends on demo-lib. VERB is install, upgrade (from version 1 to 2), remove, older (installs version 1 of demo-other
# although there is a version 2) or file (installs demo-other, which is in no list).
set -e
mkdir -p /srv/demo
cd /srv/demo
rm -rf ./*
dpkg --configure -a || true
dpkg --purge --force-remove-reinstreq demo-app demo-lib demo-other

offer() { # VERSION
  for name in demo-app demo-lib demo-other; do
    mkdir -p $name/DEBIAN
    printf '%s\n' "Package: $name" "Version: $1" 'Architecture: all' 'Maintainer: plumb' 'Description: test' >$name/DEBIAN/control
    [ $name != demo-app ] || echo "Depends: demo-lib (= $1)" >>$name/DEBIAN/control
    for script in preinst postinst postrm; do
      printf '#!/bin/sh\nif rm /srv/demo/kill-%s 2>/dev/null; then pkill -9 -x apt-get; kill -9 $PPID; fi\n' $name-$script >$name/DEBIAN/$script
      chmod 755 $name/DEBIAN/$script
    done
    dpkg-deb -Znone -b $name $name-$1.deb >&2
    cat $name/DEBIAN/control
    printf 'Filename: ./%s.deb\nSize: %s\nSHA256: %s\n\n' $name-$1 "$(stat -c %s $name-$1.deb)" "$(sha256sum <$name-$1.deb | cut -c 1-64)"
  done >>Packages
  apt-get update
}

# Without Debian's lists, apt is fast and has nothing else to upgrade.
mkdir -p lists/partial
echo 'deb [trusted=yes] file:/srv/demo ./' >sources.list
printf '%s "%s";\n' Dir::Etc::SourceList $PWD/sources.list Dir::Etc::SourceParts - Dir::State::Lists $PWD/lists Dir::Cache::pkgcache '' \
  Dir::Cache::srcpkgcache '' >/etc/apt/apt.conf.d/99demo
offer 1
command='install demo-app'
case $3 in
  upgrade) apt-get -y install demo-app; offer 2 ;;
  remove) apt-get -y install demo-app; command='remove demo-app' ;;
  older) offer 2; command='install demo-other=1' ;;
  file) : >Packages; apt-get update; command='install ./demo-other-1.deb' ;;
esac
: >"kill-$1-$2"
if apt-get -y $command; then exit 1; fi
test ! -e "kill-$1-$2"
