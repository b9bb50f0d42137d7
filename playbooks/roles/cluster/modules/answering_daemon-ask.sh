#!/bin/sh
# usage: SERVICE SECONDS REQUEST...    Prints "no" if the service runs but does not answer.
# A suspended process cannot answer. One in its first minute may still be reading its data.
export TZ=UTC
shown=$(systemctl show --property=ActiveState,MainPID,ActiveEnterTimestamp -- "$1.service") || exit
shift
while IFS='=' read -r key value; do
  case $key in ActiveState) state=$value ;; MainPID) pid=$value ;; ActiveEnterTimestamp) started=$value ;; esac
done <<SHOWN
$shown
SHOWN
case $state in inactive | failed | activating | deactivating | maintenance) exit 0 ;; esac
! grep -qs '^State:.T' "/proc/$pid/status" || { echo no; exit; }
[ $(($(date +%s) - $(date -d "$started" +%s))) -ge 60 ] || exit 0
timeout "$@" </dev/null >/dev/null 2>&1
[ $? != 124 ] || echo no
