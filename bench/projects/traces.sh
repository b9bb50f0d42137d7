#!/bin/bash
# Prints what a plan must account for, as records with tabs: traces.sh SINCE
# The files, accounts and packages are those of now. The logs begin at SINCE, in seconds since 1970.
set -eo pipefail

find /etc -xdev -printf 'file\t%p\t%C@\t%y %m %U:%G %l\n'
find /etc -xdev -type f -exec sha256sum {} + | sed -E 's/^(\S+) +(.*)/digest\t\2\t\1/'
# A membership counts as a part of its user.
awk -F: -v OFS='\t' 'FILENAME != "/etc/group" {print "user", $1, $0; next}
  {print "group", $1, $3; for (n = split($4, members, ","); n; n--) print "user", members[n], $1}' /etc/{passwd,shadow,group}
dpkg-query -W -f 'package\t${Package}\t${db:Status-Abbrev}${Version}\t${source:Package}\t${Provides}\t${Pre-Depends},${Depends},${Recommends}\n'

log=
[[ ! -e /var/log/dpkg.log ]] || log=$(awk -v since="$(date -d "@$1" '+%F %T')" '$1 " " $2 >= since' /var/log/dpkg.log)
[[ -z $log ]] || paste <(cut -c-19 <<<"$log" | date -f - +$'dpkg\t%s') - <<<"$log"
journalctl -q --since "@$1" -o json --output-fields=UNIT,JOB_ID,MESSAGE,_SOURCE_REALTIME_TIMESTAMP _PID=1 JOB_TYPE={stop,restart,reload} + \
  SYSLOG_IDENTIFIER={{user,group}{add,mod,del},gpasswd,passwd,chpasswd,chage,chfn,chsh} | sed 's/^/journal\t/'
