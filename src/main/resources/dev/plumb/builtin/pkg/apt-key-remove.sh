# title: remove key

# include apt-key-save.sh
# include apt-key.sh
id=$1
remove() {
  keys=$(prints "$1") || return
  case $keys in *"$id"*) ;; *) return 0 ;; esac
  rm -f "$gpg_home"/pubring.*
  gpg --no-autostart --import "$1" && gpg --no-autostart --yes --delete-keys "$id" && keys=$(gpg --list-keys) || return
  if [ "$keys" ]; then save "$1"; else ( enter "$1"; rm -- "./$entry_name" ); fi
}
each_keyring "$2" remove
