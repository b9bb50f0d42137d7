# title: keys of apt

# include apt-key.sh
each_keyring "$3" prints || exit 2
echo
[ "$1" ] || exit 0
keys=$(key "$1" "$2" | prints) && [ "$keys" ] || { echo "no key could be read from the $1" >&2; exit 2; }
printf '%s\n' "$keys"
