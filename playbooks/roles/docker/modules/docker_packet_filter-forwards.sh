#!/bin/sh
# usage: CONFIG_FILE    Prints ip_forward if dockerd has turned it on.
pid=$(systemctl show --property=MainPID --value docker.service) || exit
[ "$pid" = 0 ] || grep -qsaE 'ip-forward[": =]+false' "$1" "/proc/$pid/cmdline" || cat /proc/sys/net/ipv4/ip_forward
