#!/bin/sh
# usage: UNIT
# Some units have no time limit for their stop, and a member of etcd completes its start only with a quorum.
pid=$(systemctl show --property=MainPID --value -- "$1") && systemctl reset-failed -- "$1" || exit
timeout 45 systemctl restart -- "$1" && exit
[ "$(systemctl show --property=MainPID --value -- "$1")" != "$pid" ] || systemctl kill --kill-who=main --signal=KILL -- "$1"
timeout 120 systemctl start -- "$1" || [ $? = 124 ]
