# title: add key
# Arguments: the source, its name, the keyring, the key, and whether to renew it in all keyrings.

# include apt-key-save.sh
# include apt-key.sh
if [ "$1" = keyserver ]; then gpg --keyserver "$2" --recv-keys "$4"; else key "$1" "$2" | gpg --no-autostart --import; fi || exit
gpg --list-keys "$4" >/dev/null || no "the $1 does not have the key $4"
gpg --export >"$gpg_home/source" || exit
[ ! -s "$3" ] || gpg --no-autostart --import "$3" || exit
save "$3" || exit
# gpgv takes the first copy of a key that it finds, so an expired one must not stay.
id=$4
renew() {
  keys=$(prints "$1") || return
  case $keys in *"$id"*) ;; *) return 0 ;; esac
  ! usable "$1" | grep -q "$id\$" || return 0
  rm -f "$gpg_home"/pubring.*
  gpg --no-autostart --import "$1" && gpg --no-autostart --import-options merge-only --import "$gpg_home/source" && save "$1"
}
[ -z "$5" ] || each_keyring '' renew
