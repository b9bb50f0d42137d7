#!/bin/sh
# Prints the files with which a stopped dockerd does not start.
# dockerd creates these files again. A database of bbolt has its magic number in one of its first two pages.
! systemctl is-active --quiet docker.service || exit 0
[ ! -e /etc/docker/key.json ] || [ -s /etc/docker/key.json ] || echo /etc/docker/key.json
[ ! -d /run/docker.sock ] || echo /run/docker.sock
pid=$(cat /run/docker.pid 2>/dev/null)
! grep -qsvx dockerd "/proc/$pid/comm" || echo /run/docker.pid
networks=/var/lib/docker/network/files/local-kv.db
[ -s $networks ] || exit 0
words=$(od -An -tx4 -N $((2 * $(getconf PAGESIZE))) $networks) || exit
case $words in *ed0cdaed*) ;; *) echo $networks ;; esac
