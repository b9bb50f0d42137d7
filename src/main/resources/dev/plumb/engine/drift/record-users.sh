# title: find the other users that have
# usage: NAME
[ ! -e "/var/lib/plumb/$1" ] || [ -O "/var/lib/plumb/$1" ] || echo root
while IFS=: read -r name _ number _ _ home _; do
  record=$home/.local/state/plumb/$1
  [ -e "$record" ] || { record=/var/tmp/plumb-state.$number/$1; [ -e "$record" ] && [ "$(stat -c %u -- "${record%/*}")" = "$number" ]; } || continue
  [ -O "$record" ] || printf '%s\n' "$name"
done </etc/passwd
# A directory service does not list its users, so they are found by their homes.
for record in /home/*/.local/state/plumb/"$1" /home/*/*/.local/state/plumb/"$1"; do
  [ -e "$record" ] && [ ! -O "$record" ] && account=$(getent passwd "$(stat -c %u -- "$record")") || continue
  case $account in *":${record%/.local/state/plumb/*}:"*) printf '%s\n' "${account%%:*}" ;; esac
done
exit 0
