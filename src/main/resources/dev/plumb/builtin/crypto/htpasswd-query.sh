# title: password of
# Arguments: file, user, the desired state, the scheme that the hash must have or nothing.

# include host/files/exists.sh
is_file "$1" || { echo ABSENT; exit 0; }
hash=
while IFS= read -r line || [ "$line" ]; do
  case $line in "$2":*) hash=${line#*:}; break ;; esac
done <"$1" || exit 2
case $hash in
  '') echo ABSENT; exit 0 ;;
  '$apr1$'*) scheme=-apr1 ;;
  '$1$'*) scheme=-1 ;;
  '$5$'*) scheme=-5 ;;
  '$6$'*) scheme=-6 ;;
  *) echo OTHER_PASSWORD; exit 0 ;;
esac
# A removal has no password, and OpenSSL 3.5 fails on an empty one.
[ "$3" != ABSENT ] && [ "${4:-$scheme}" = "$scheme" ] || { echo OTHER_PASSWORD; exit 0; }
salt=${hash#?*\$} salt=${salt%%\$*}
new_hash=$(openssl passwd "$scheme" -salt "$salt" -stdin) || exit 2
if [ "$new_hash" = "$hash" ]; then echo PRESENT; else echo OTHER_PASSWORD; fi
