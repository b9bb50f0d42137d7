# title: add key

# include apt-key-save.sh
# include apt-key.sh
if [ "$1" = keyserver ]; then gpg --keyserver "$2" --recv-keys "$4"; else key "$1" "$2" | gpg --no-autostart --import; fi || exit
gpg --list-keys "$4" >/dev/null || no "the $1 does not have the key $4"
[ ! -s "$3" ] || gpg --no-autostart --import "$3" || exit
save "$3"
