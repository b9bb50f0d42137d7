# A static apk 2, which Debian does not have, with a repository of small packages. Without /etc/debian_version, plumb does not choose apt.
- hosts: node0
  tasks:
    - name: remove package managers that have precedence
      tags: prepare
      apt: {name: [dnf, zypper], state: absent}
    - tags: prepare
      copy: {src: "${apk}", dest: /sbin/apk, mode: '0755'}
    - tags: prepare
      shell: |
        set -ex
        mkdir -p /etc/apk/keys /srv/apk/$(apk --print-arch)
        cd /srv/apk/*/
        # The parts of a package are archives without the final blocks.
        part() { tar -cb1 --format=ustar "$1" | head -c -1024 | gzip; }
        sign() { openssl dgst -sha1 -sign key -out .SIGN.RSA.lab.pub "$1" && part .SIGN.RSA.lab.pub && cat "$@"; }
        openssl genrsa -out key
        openssl rsa -in key -pubout -out /etc/apk/keys/lab.pub
        tar -czf data --no-recursion -C / srv
        for version in 1 2; do
          for name in apk-tools old new; do
            printf 'pkgname = %s\npkgver = %s-r0\narch = noarch\nsize = 1\ndatahash = %.64s\n' $name $version "$(sha256sum data)" >.PKGINFO
            part .PKGINFO >control
            sign control data >$name-$version-r0.apk
          done
          apk index --rewrite-arch $(apk --print-arch) -o index ./*.apk
          sign index >APKINDEX.tar.gz
          echo /srv/apk >/etc/apk/repositories
          [ $version = 2 ] || apk add --initdb apk-tools old
        done
        mv /etc/debian_version /srv/apk
    - tags: create
      block:
        - apk: {name: new, update_cache: true}
        - apk: {name: old, state: latest}
    - tags: created
      command: apk info -e new old=2-r0 apk-tools=1-r0
    - tags: remove
      apk: {name: [old, new], state: absent}
    - tags: clean
      shell: |
        mv /srv/apk/debian_version /etc
        rm -r /srv/apk /etc/apk /lib/apk /sbin/apk
