#!/bin/sh
# usage: SERVICE
# Prints "PATH sets KEY". Most lists only grow, unless a drop-in empties them. Drop-ins that systemd has not loaded yet count too.
own=/etc/systemd/system/$1.service
[ -f "$own" ] || exit 0
loaded=$(systemctl show --property=DropInPaths --value -- "$1.service") || exit
# shellcheck disable=SC2086 # systemd separates the paths by spaces.
for file in $(printf '%s\n' $loaded "$own".d/*.conf "/run/systemd/system/$1.service.d"/*.conf | sort -u); do
  [ ! -f "$file" ] || awk -F '[ \t]*=[ \t]*' '
    { sub(/^[ \t]+/, ""); sub(/[ \t\r]+$/, "") }
    !/^[A-Za-z]+[ \t]*=/ || $1 == "Description" { next }
    NR == FNR { declared[$1]; same[$0]; next }
    $2 != "" && $1 ~ /^(After|Before|Wants|WantedBy|Documentation|Environment|ExecStartPre|Condition.*)$/ { next }
    ($1 in declared) && !($0 in same) && !seen[$1]++ { print FILENAME " sets " $1 }' "$own" "$file" || exit
done
