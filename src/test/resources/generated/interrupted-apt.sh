# Starts an apt-get that is killed, with its dpkg, by a script of a package: interrupted-apt.sh PACKAGE SCRIPT VERB
# demo-app depends on demo-lib. With the verb upgrade, version 1 of both is installed first.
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
    for script in preinst postinst; do
      printf '#!/bin/sh\nif rm /srv/demo/kill-%s 2>/dev/null; then pkill -9 -x apt-get; kill -9 $PPID; fi\n' $name-$script >$name/DEBIAN/$script
      chmod 755 $name/DEBIAN/$script
    done
    dpkg-deb -Znone -b $name $name.deb >&2
    cat $name/DEBIAN/control
    printf 'Filename: ./%s.deb\nSize: %s\nSHA256: %s\n\n' $name "$(stat -c %s $name.deb)" "$(sha256sum <$name.deb | cut -c 1-64)"
  done >Packages
  apt-get update
}

# Without Debian's lists, apt is fast and has nothing else to upgrade.
mkdir -p lists/partial
echo 'deb [trusted=yes] file:/srv/demo ./' >sources.list
printf '%s "%s";\n' Dir::Etc::SourceList $PWD/sources.list Dir::Etc::SourceParts - Dir::State::Lists $PWD/lists Dir::Cache::pkgcache '' \
  Dir::Cache::srcpkgcache '' >/etc/apt/apt.conf.d/99demo
offer 1
if [ "$3" = upgrade ]; then
  apt-get -y install demo-app
  offer 2
fi
: >"kill-$1-$2"
if apt-get -y install demo-app; then exit 1; fi
test ! -e "kill-$1-$2"
