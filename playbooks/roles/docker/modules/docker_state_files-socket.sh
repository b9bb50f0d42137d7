#!/bin/sh
# usage: SOCKET    Succeeds if containerd has lost it. The kernel still lists a socket whose file was deleted.
grep -q " $1$" /proc/net/unix && ! [ -S "$1" ] && systemctl is-active --quiet containerd.service || exit 1
