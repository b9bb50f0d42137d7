#!/bin/bash
# Runs its input with Bash in a disposable copy of this machine, which has no network and no services.
# usage: sandbox.sh EMPTY_DIRECTORY
set -euo pipefail
(($$ == 1)) || exec unshare --mount --pid --net --ipc --uts --kill-child bash "$0" "$@"
PATH=$PATH:/usr/sbin:/sbin
umask 022

mount -n -t tmpfs none "$1"
cd "$1"
mkdir upper work root
mount -n -t overlay -o lowerdir=/,upperdir=upper,workdir=work none root
cd root
for empty in dev home mnt opt run var; do mount -n -t tmpfs -o mode=755,X-mount.mkdir none $empty; done
mount -n -t tmpfs none tmp
mount -n -t proc none proc
mkdir -p var/lib/plumb
mkdir -m 1777 var/tmp
cp -a /dev/{null,zero,urandom} dev
ln -s /proc/self/fd dev/fd
ln -s fd/0 dev/stdin
ip link set lo up
cat >opt/input
exec chroot . env -i bash /opt/input
