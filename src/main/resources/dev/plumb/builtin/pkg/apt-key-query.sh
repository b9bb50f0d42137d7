# title: keys of apt
# Arguments: the source unless the task has an ID, its name, the keyring, nothing, and for a key that must be present its ID and source.
# Prints the trusted keys, an empty line, those of the source, and "valid KEY" for each that only the source has unexpired.

# include apt-key.sh
listed() { prints "$1" && usable "$1" >>"$gpg_home/valid"; }
true >"$gpg_home/valid"
trusted=$(each_keyring "$3" listed) || exit 2
printf '%s\n\n' "$trusted"
if [ "$1" ]; then
  keys=$(key "$1" "$2" | tee "$gpg_home/offered" | prints) && [ "$keys" ] || { echo "no key could be read from the $1" >&2; exit 2; }
  printf '%s\n' "$keys"
else
  case $trusted in *"${5:-none}"*) ;; *) exit 0 ;; esac
  ! grep -q "$5\$" "$gpg_home/valid" || exit 0
  # A source that is gone cannot renew the key, which is still present.
  if [ "$6" = keyserver ]; then gpg --keyserver "$2" --recv-keys "$5" && gpg --export; else key "$6" "$2"; fi | tee "$gpg_home/offered" | prints >/dev/null || exit 0
fi
usable "$gpg_home/offered" | while read -r each; do grep -qx "$each" "$gpg_home/valid" || echo "valid $each"; done
