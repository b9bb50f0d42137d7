#!/bin/sh
# usage: PORT...
# Prints the command that removes each such rule. One with a further condition, or behind a rule that accepts, may be meant so.
command -v iptables-save >/dev/null || exit 0
rules=$(iptables-save) || exit
printf '%s\n' "$rules" | awk -v ports="$*" '
  /^\*/ { table = substr($0, 2); next }
  !(table == "filter" && $2 == "OUTPUT" || table == "nat" && $2 == "PREROUTING") || $1 != "-A" { next }
  / -j (ACCEPT|RETURN)$/ { accepts[table] = 1 }
  accepts[table] || !/^-A [A-Z]+ -p tcp -m (tcp|multiport) --dports? [0-9,]+ -j (DROP|REJECT|REDIRECT|DNAT)( [-a-z0-9.: ]+)?$/ { next }
  { for (i = split($8, named, ","); i; i--) if (index(" " ports " ", " " named[i] " ")) { $1 = "-D"; print "iptables -t " table " " $0; next } }'
