# title: find the other users that have
# usage: NAME
[ ! -e "/var/lib/plumb/$1" ] || [ -O "/var/lib/plumb/$1" ] || echo root
while IFS=: read -r name _ _ _ _ home _; do
  [ ! -e "$home/.local/state/plumb/$1" ] || [ -O "$home/.local/state/plumb/$1" ] || printf '%s\n' "$name"
done </etc/passwd
